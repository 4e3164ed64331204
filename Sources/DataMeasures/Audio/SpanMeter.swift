internal import AudioAnalysis
internal import DatasetReader
internal import QuorumCore

/// Measures several, possibly overlapping, spans of a recording in one decoding pass.
///
/// - Complexity: O(*n* + *s* log *s*) for *s* spans with *n* samples in total.
final class SpanMeter {
    /// The plausible sample rates. A corrupt header could otherwise cause an unbounded amount of work.
    static let rates = 1000...768_000

    /// The recording's sample rate, if it is outside `rates`.
    private var unsupportedRate: Int?
    private let spans: [RecordingSpan]
    private var nextSpan = 0
    private var activeSpans: [(frames: Range<Int>, span: RecordingSpan, meter: AudioMeter)] = []
    private var profiles: [RecordingSpan: AudioProfile] = [:]
    /// The number of frames decoded so far.
    private var frame = 0

    init(_ spans: some Sequence<RecordingSpan>) { self.spans = Set(spans).sorted { $0.start < $1.start } }

    func add(_ block: AudioBlock) {
        guard Self.rates.contains(block.rate) else {
            unsupportedRate = block.rate
            return
        }
        let end = frame + block.samples.count / block.channels
        while nextSpan < spans.count, spans[nextSpan].frames(rate: block.rate).lowerBound < end {
            activeSpans.append((spans[nextSpan].frames(rate: block.rate), spans[nextSpan], AudioMeter()))
            nextSpan += 1
        }
        for (frames, _, meter) in activeSpans {
            let part = max(frames.lowerBound, frame)..<max(frames.lowerBound, frame, min(frames.upperBound, end))
            if part == frame..<end {
                meter.add(block.samples, channels: block.channels, rate: block.rate)
            } else if !part.isEmpty {
                let samples = block.samples[
                    (part.lowerBound - frame) * block.channels..<(part.upperBound - frame) * block.channels]
                meter.add(Array(samples), channels: block.channels, rate: block.rate)
            }
        }
        frame = end
        close { $0.upperBound <= end }
    }

    /// Decodes a recording and measures its spans.
    ///
    /// - Throws: If the recording cannot be decoded or its sample rate is not supported.
    func read(_ recording: Recording, with reader: any AudioReading) throws(DatasetError) {
        try reader.read(recording) { add($0) }
        guard let rate = unsupportedRate else { return }
        throw DatasetError(
            "bad_rate", recording.name,
            "the header declares a sample rate of \(rate) Hz, outside the supported range of "
                + "\(Self.rates.lowerBound) to \(Self.rates.upperBound); replace the file")
    }

    /// Finishes all open spans and returns the profile of one, or nil if it contains no samples.
    ///
    /// Call this only after adding all blocks.
    func profile(_ span: RecordingSpan) -> AudioProfile? {
        close { _ in true }
        return profiles[span]
    }

    private func close(_ isOver: (Range<Int>) -> Bool) {
        for (frames, span, meter) in activeSpans where isOver(frames) { profiles[span] = meter.profile() }
        activeSpans.removeAll { isOver($0.frames) }
    }
}
