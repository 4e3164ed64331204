package import QuorumCore

/// A segment of a recording or a passage of a text.
package struct Chunk: Sendable, Hashable {
    package let id: ChunkID
    package let source: SourceID
    /// The zero-based index of the chunk in its source.
    package let ordinal: Int
    package let content: ChunkContent

    package init(id: ChunkID, source: SourceID, ordinal: Int, content: ChunkContent) {
        self.id = id
        self.source = source
        self.ordinal = ordinal
        self.content = content
    }
}

package enum ChunkContent: Sendable, Hashable {
    case audio(AudioSpan)
    case text(TextSpan)

    /// The passage, or nil for a recording.
    package var text: String? {
        if case .text(let span) = self { span.text } else { nil }
    }

    /// The length of a recording, rounded up.
    package var milliseconds: Int? {
        guard case .audio(let span) = self else { return nil }
        return (Int(span.endSample - span.startSample) * 1000 + span.sampleRate - 1) / span.sampleRate
    }

    /// The remaining fields of an imported item or clip, as a JSON object.
    package var metadata: String? {
        switch self {
        case .audio(let span): span.metadata
        case .text(let span): span.metadata
        }
    }
}

/// A segment of a recording and the file that stores it.
package struct AudioSpan: Sendable, Hashable {
    package let sampleRate: Int
    /// Samples `[startSample, endSample)` of the decoded stream.
    package let startSample: Int64
    package let endSample: Int64
    /// Seconds on the source's own timeline.
    package let start: Double
    package let end: Double
    package let cut: CutKind
    /// The confidence of the cut at the end, 0...1.
    package let confidence: Double
    /// Key of the chunk's FLAC file in the media storage.
    package let mediaKey: String
    package let peakDBFS: Double
    package let rmsDBFS: Double
    /// The zero-based channel of the source, or nil for the mix of all.
    package var channel: Int?
    package var speaker: String?
    /// The remaining fields of an imported clip, as a JSON object.
    package var metadata: String?
    /// Of its file. Nil if that was stored before Quorum recorded these.
    package var sha256: String?

    package init(
        sampleRate: Int, startSample: Int64, endSample: Int64, start: Double, end: Double, cut: CutKind,
        confidence: Double, mediaKey: String, peakDBFS: Double, rmsDBFS: Double, channel: Int? = nil,
        speaker: String? = nil, metadata: String? = nil
    ) {
        self.sampleRate = sampleRate
        self.startSample = startSample
        self.endSample = endSample
        self.start = start
        self.end = end
        self.cut = cut
        self.confidence = confidence
        self.mediaKey = mediaKey
        self.peakDBFS = peakDBFS
        self.rmsDBFS = rmsDBFS
        self.channel = channel
        self.speaker = speaker
        self.metadata = metadata
    }

    package var duration: Double { Double(endSample - startSample) / Double(sampleRate) }
}

/// UTF-8 bytes `[startByte, endByte)` of a text source.
package struct TextSpan: Sendable, Hashable {
    package let startByte: Int64
    package let endByte: Int64
    /// The passage. For a pair, this is the prompt that both texts respond to, and may be empty.
    package let text: String
    /// The two texts to compare in a pairwise task.
    package let pair: TextPair?
    /// The remaining fields of an imported item, as a JSON object.
    package let metadata: String?

    package init(startByte: Int64, endByte: Int64, text: String, pair: TextPair? = nil, metadata: String? = nil) {
        self.startByte = startByte
        self.endByte = endByte
        self.text = text
        self.pair = pair
        self.metadata = metadata
    }
}
