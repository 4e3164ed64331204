import LabelStore
import QuorumCore
import ServiceRecords

/// Which of the wanted segments a recording already has as tasks.
struct SegmentMatch {
    /// Times within this many seconds are the same. Cuts lie on samples, and other tools round to milliseconds.
    private static let tolerance = 0.0011

    /// The existing task of each segment.
    private(set) var parts: [CutSource.Part?] = []
    /// The indices of the segments that have no task, although they may have audio.
    private(set) var missing: [Int] = []

    /// A segment is found by its item's ID, or else by its times.
    init(_ segments: [Cutting.Segment], in existing: CutSource?) {
        let all = existing?.parts ?? []
        let byItem = Dictionary(all.compactMap { part in part.item.map { ($0, part) } }) { $1 }
        let byStart = Dictionary(grouping: all.filter { !$0.isReplaced }) { Self.key($0.span?.startOrZero ?? -1) }
        let end = all.compactMap(\.span).first { $0.cut == .end }?.end ?? .infinity
        var taken = Set(segments.compactMap { $0.details.item.flatMap { byItem[$0]?.task } })
        for (index, segment) in segments.enumerated() {
            var part = segment.details.item.flatMap { byItem[$0] }
            let hasAudio = segment.start < end && max(0, segment.start) < segment.end ?? .infinity
            if part == nil, hasAudio, segment.start.isFinite {
                let key = Self.key(max(0, segment.start))
                let nearby: [CutSource.Part] = (key - 1...key + 1).flatMap { byStart[$0] ?? [] }
                part = nearby.first { !taken.contains($0.task) && Self.matches($0, segment) }
                if let part { taken.insert(part.task) } else { missing.append(index) }
            }
            parts.append(part)
        }
    }

    private static func key(_ seconds: Double) -> Int { Int(min(seconds, 1e12) / tolerance) }

    private static func matches(_ part: CutSource.Part, _ segment: Cutting.Segment) -> Bool {
        guard let span = part.span, part.item == nil || segment.details.item == nil else { return false }
        let end = segment.end ?? .infinity
        guard abs(span.startOrZero - max(0, segment.start)) <= tolerance,
            abs(span.end - end) <= tolerance || span.cut == .end && end > span.end
        else { return false }
        // The speaker counts before the channel, which the chunker may have chosen for them.
        if let speaker = span.speaker, let wanted = segment.details.speaker { return speaker == wanted }
        return span.channel == nil || segment.channel == nil || span.channel == segment.channel
    }
}

extension CutSource.Part {
    var span: AudioSpan? { if case .audio(let span) = chunk.content { span } else { nil } }

    /// Whether the details say something that the task lacks.
    func lacks(_ details: ClipDetails) -> Bool {
        item == nil && details.item != nil || span?.speaker == nil && details.speaker != nil
            || span?.metadata == nil && details.metadata != nil
    }
}

extension AudioSpan {
    /// A timeline may start a little late or early, which the first chunk's segment need not know.
    fileprivate var startOrZero: Double { startSample == 0 ? 0 : start }
}
