import QuorumCore

/// A decoded recording and its planned chunks.
struct CutRecording: Sendable {
    /// A planned chunk of one track.
    struct Piece: Sendable {
        let track: Track
        let chunk: PlannedChunk
        /// The index of the given segment.
        var segment: Int?
        var speaker: String?

        var speech: SpeechFrames {
            SpeechFrames(track.isSpeech, covering: chunk.samples, rate: track.stream.timeline.sampleRate)
        }
    }

    /// At least one. They differ only in their samples.
    let tracks: [Track]
    /// In the order of their starts.
    let pieces: [Piece]
    /// Whether the settings allow for stretches that no chunk covers.
    let mayHaveGaps: Bool
    let warnings: [Message]

    init(_ pieces: [Piece], of tracks: [Track], mayHaveGaps: Bool, warnings: [Message] = []) {
        self.pieces = pieces.sorted { $0.chunk.samples.lowerBound < $1.chunk.samples.lowerBound }
        self.tracks = tracks
        self.mayHaveGaps = mayHaveGaps
        self.warnings = warnings
    }
}

/// One channel of a recording, or the mix of all, decoded and analysed.
final class Track: Sendable {
    /// The source's channel, or nil for the mix.
    let channel: Int?
    /// The channel, if others are cut too, so that names must tell them apart.
    let splitChannel: Int?
    let file: MediaFile.Description
    let stream: DecodedStream
    let encoder: ChunkEncoder
    let isSpeech: FrameFlags
    /// The chunks that result from cutting at pauses.
    let chunks: [PlannedChunk]

    init(
        channel: Int?, isSplit: Bool, file: MediaFile.Description, stream: DecodedStream, encoder: ChunkEncoder,
        isSpeech: FrameFlags, chunks: [PlannedChunk]
    ) {
        self.channel = channel
        splitChannel = isSplit ? channel : nil
        self.file = file
        self.stream = stream
        self.encoder = encoder
        self.isSpeech = isSpeech
        self.chunks = chunks
    }

    /// A chunk whose bounds somebody has chosen.
    func chunk(_ samples: Range<Int64>) -> PlannedChunk {
        PlannedChunk(
            samples: samples, cut: samples.upperBound == stream.samples ? .end : .pause, cutPause: 0, confidence: 1)
    }
}
