import QuorumCore

/// Which audio stream of a file with several is cut, and how much speech each of them has.
struct StreamChoice: Sendable {
    /// Less speech than this many seconds, or than this share of the stream with the most, is taken for a noise.
    private static let minSeconds = 0.5
    private static let minShare = 0.01

    private(set) var tracks: [AudioTrack]
    private(set) var chosen: Int
    private let defaultStream: Int
    private let isNamed: Bool

    /// Returns nil for a file with one audio stream.
    ///
    /// - Parameter named: The stream that the user asked for.
    /// - Parameter prefersSpeech: Whether a default stream without speech gives way to a stream with speech.
    init?(named: Int?, prefersSpeech: Bool, meter: SpeechMeter) throws(ChunkingError) {
        let input = meter.input
        guard try MediaFile.mayHaveSeveralAudioStreams(path: input.path, name: input.name) else { return nil }
        (tracks, defaultStream) = try Self.streams(of: input, named: named)
        guard tracks.count > 1 else { return nil }
        chosen = defaultStream
        isNamed = named != nil
        var estimated: [Int] = []
        for index in tracks.indices {
            if try measure(index, with: meter, mayEstimate: true).isEstimate { estimated.append(index) }
        }
        guard !isNamed, !withSpeech.contains(defaultStream) else { return }
        // Excerpts can miss a few sentences, so only the whole stream shows that it has no speech.
        if estimated.contains(defaultStream) { try measure(defaultStream, with: meter, mayEstimate: false) }
        for index in estimated where index != defaultStream && withSpeech.isEmpty {
            try measure(index, with: meter, mayEstimate: false)
        }
        guard prefersSpeech, !withSpeech.contains(defaultStream) else { return }
        // A main stream comes before its translations and its commentary, which may have somewhat more speech.
        chosen = withSpeech.first { tracks[$0].speechSeconds >= mostSeconds / 2 } ?? defaultStream
    }

    /// Says which stream was cut and which others have speech, unless the user named the stream.
    var warnings: [Message] {
        guard !isNamed else { return [] }
        var warnings: [Message] = ["it has \(tracks.count) audio streams; stream \(chosen) was cut (numbered from 0)"]
        if chosen != defaultStream {
            warnings.append("no speech was found in its default audio stream, \(defaultStream)")
        }
        let others = withSpeech.filter { $0 != chosen }.map(String.init).joined(separator: ", ")
        guard !others.isEmpty else { return warnings }
        let remark: Message =
            withSpeech.contains(chosen)
            ? "other audio streams with speech: \(others)"
            : "no speech was found in stream \(chosen); to get the speech, choose one of these streams: \(others)"
        return warnings + [remark]
    }

    private var mostSeconds: Double { tracks.map(\.speechSeconds).max() ?? 0 }

    private var withSpeech: [Int] {
        let threshold = max(Self.minSeconds, Self.minShare * mostSeconds)
        return tracks.filter { $0.speechSeconds >= threshold }.map(\.index)
    }

    private static func streams(of input: ChunkInput, named: Int?) throws(ChunkingError) -> ([AudioTrack], Int) {
        let file = try MediaFile(path: input.path, name: input.name, stream: named)
        return (file.audioTracks, file.audioStreams.chosen)
    }

    @discardableResult
    private mutating func measure(
        _ index: Int, with meter: SpeechMeter, mayEstimate: Bool
    ) throws(ChunkingError) -> SpeechMeter.Reading {
        let reading = try meter.measure(stream: index, mayEstimate: mayEstimate)
        tracks[index].speechSeconds = (reading.seconds * 10).rounded() / 10
        return reading
    }
}
