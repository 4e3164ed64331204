/// Why a chunk ends where it does.
public enum CutKind: String, Sendable, Codable {
    /// The chunk ends at a pause.
    case pause
    /// There was no pause before the maximum length.
    case forced
    /// The source ends here.
    case end
}

/// A segment of a recording or a passage of a text.
public struct Chunk: Sendable, Hashable {
    public let id: ChunkID
    public let source: SourceID
    /// The zero-based index of the chunk in its source.
    public let ordinal: Int
    public let content: ChunkContent

    public init(id: ChunkID, source: SourceID, ordinal: Int, content: ChunkContent) {
        self.id = id
        self.source = source
        self.ordinal = ordinal
        self.content = content
    }
}

public enum ChunkContent: Sendable, Hashable {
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
    public var metadata: String? {
        switch self {
        case .audio(let span): span.metadata
        case .text(let span): span.metadata
        }
    }
}

/// A segment of a recording and the file that stores it.
public struct AudioSpan: Sendable, Hashable {
    public let sampleRate: Int
    /// Samples `[startSample, endSample)` of the decoded stream.
    public let startSample: Int64
    public let endSample: Int64
    /// Seconds on the source's own timeline.
    public let start: Double
    public let end: Double
    public let cut: CutKind
    /// The confidence of the cut at the end, 0...1.
    public let confidence: Double
    /// Key of the chunk's FLAC file in the media storage.
    public let mediaKey: String
    public let peakDBFS: Double
    public let rmsDBFS: Double
    /// The zero-based channel of the source, or nil for the mix of all.
    public var channel: Int?
    public var speaker: String?
    /// The remaining fields of an imported clip, as a JSON object.
    public var metadata: String?
    /// Of its file. Nil if that was stored before Quorum recorded these.
    package var sha256: String?

    public init(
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

    public var duration: Double { Double(endSample - startSample) / Double(sampleRate) }
}

/// UTF-8 bytes `[startByte, endByte)` of a text source.
public struct TextSpan: Sendable, Hashable {
    public let startByte: Int64
    public let endByte: Int64
    /// The passage. For a pair, this is the prompt that both texts respond to, and may be empty.
    public let text: String
    /// The two texts to compare in a pairwise task.
    public let pair: TextPair?
    /// The remaining fields of an imported item, as a JSON object.
    public let metadata: String?

    public init(startByte: Int64, endByte: Int64, text: String, pair: TextPair? = nil, metadata: String? = nil) {
        self.startByte = startByte
        self.endByte = endByte
        self.text = text
        self.pair = pair
        self.metadata = metadata
    }
}

/// Two texts to compare.
public struct TextPair: Sendable, Hashable {
    public let a: String
    public let b: String

    public init(a: String, b: String) {
        self.a = a
        self.b = b
    }
}
