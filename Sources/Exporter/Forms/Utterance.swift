internal import QuorumCore
internal import ServiceRecords

/// A settled segment, in samples of its chunk.
struct Utterance: Sendable {
    /// The speaker's name within the task, or the label.
    let track: String
    let isLabeled: Bool
    let samples: Range<Int>
    private let chunk: AudioSpan

    /// Takes the nearest samples, so that segments that touch share no sample and lose none.
    init(_ segment: TimedSegment, isLabeled: Bool, in chunk: AudioSpan) {
        func sample(_ milliseconds: Int) -> Int {
            min((milliseconds * chunk.sampleRate + 500) / 1000, Int(chunk.endSample - chunk.startSample))
        }
        track = segment.track
        samples = sample(segment.start)..<sample(segment.end)
        self.isLabeled = isLabeled
        self.chunk = chunk
    }

    /// Seconds of the chunk.
    var start: Double { Double(samples.lowerBound) / Double(chunk.sampleRate) }
    var end: Double { Double(samples.upperBound) / Double(chunk.sampleRate) }

    /// Its approximate size, from that of the chunk's file.
    func share(of bytes: Int64) -> Int64 { Int64(Double(bytes) * (end - start) / chunk.duration) }

    /// Its place in the source. The speaker is named after the task, since `S1` is somebody else in each.
    func span(inTask key: String) -> AudioSpan {
        var span = AudioSpan(
            sampleRate: chunk.sampleRate, startSample: chunk.startSample + Int64(samples.lowerBound),
            endSample: chunk.startSample + Int64(samples.upperBound), start: chunk.start + start,
            end: chunk.start + end, cut: chunk.cut, confidence: chunk.confidence, mediaKey: chunk.mediaKey,
            peakDBFS: .nan, rmsDBFS: .nan, channel: chunk.channel, speaker: "\(key)-\(track)", metadata: chunk.metadata)
        span.sha256 = chunk.sha256
        return span
    }
}
