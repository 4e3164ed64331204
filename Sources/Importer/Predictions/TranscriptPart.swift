internal import LabelStore
internal import QuorumCore

/// What one row of a transcript contributes to one task.
struct TranscriptPart {
    /// Rows and tasks whose ends differ by less than this many seconds, as after rounding, end together.
    static let precision = 0.02

    let row: Int
    let time: Range<Double>
    /// nil if the row spans several tasks and has no word times to divide it by.
    let text: String?
    var words: [WordConfidence] = []
    var score: Double?
}

extension SourcePrediction {
    /// Deals the words out to tasks. Each goes to the task that contains its middle, and their order is kept.
    ///
    /// - Parameter tasks: The time ranges of the tasks that overlap the row, in order.
    /// - Returns: A part for each task.
    func parts(covering time: Range<Double>, amongTasks tasks: [Range<Double>]) -> [TranscriptPart] {
        var parts = tasks.map { TranscriptPart(row: row, time: time.clamped(to: $0), text: "") }
        guard !prediction.label.isEmpty else { return parts }
        guard tasks.count > 1, words.contains(where: { $0.time != nil }) else {
            let main = parts.indices.filter { tasks.count == 1 || parts[$0].time.length > RecordConverter.tolerance }
            guard main.count == 1 else { return parts.map { TranscriptPart(row: row, time: $0.time, text: nil) } }
            parts[main[0]] = TranscriptPart(
                row: row, time: parts[main[0]].time, text: prediction.label, words: prediction.words,
                score: prediction.score)
            return parts
        }
        let scalars = Array(prediction.label.unicodeScalars)
        var (remaining, start) = (words[...], 0)
        for (index, task) in tasks.enumerated() {
            let own = Array(remaining.prefix { index == tasks.count - 1 || $0.time ?? 0 < task.upperBound })
            remaining = remaining.dropFirst(own.count)
            guard let last = own.last else { continue }
            // Punctuation between two words is divided at the space, so that it stays with its word.
            let gap = last.range.upperBound..<(remaining.first?.range.lowerBound ?? scalars.count)
            let space = remaining.isEmpty ? nil : gap.last { scalars[$0].properties.isWhitespace }
            let text = scalars[start..<(space ?? gap.upperBound)].drop(while: \.properties.isWhitespace)
            let confidences = own.confidences(offset: -text.startIndex)
            parts[index] = TranscriptPart(
                row: row, time: parts[index].time, text: String(String.UnicodeScalarView(text)).trimmed,
                words: confidences, score: confidences.map(\.confidence).min() ?? prediction.score)
            start = text.endIndex
        }
        return parts
    }
}

extension [TranscriptPart] {
    /// Adds a part in time order. It replaces earlier parts for the same time.
    mutating func add(_ part: TranscriptPart) {
        removeAll { $0.time.clamped(to: part.time).length > Swift.min($0.time.length, part.time.length) / 2 }
        insert(part, at: firstIndex { $0.time.lowerBound > part.time.lowerBound } ?? count)
    }

    func covers(_ time: Range<Double>) -> Bool {
        let starts = map(\.time.lowerBound) + [time.upperBound]
        let ends = [time.lowerBound] + map(\.time.upperBound)
        return zip(starts, ends).allSatisfy { $0 - $1 <= TranscriptPart.precision }
    }

    /// The whole transcript, which is as uncertain as its least certain part. nil if a part could not be divided.
    var joined: (text: String, words: [WordConfidence], score: Double?)? {
        var scalars: [Unicode.Scalar] = []
        var words: [WordConfidence] = []
        for part in self {
            guard let text = part.text?.unicodeScalars else { return nil }
            if let last = scalars.last, let first = text.first, !(last.isCJK && first.isCJK) { scalars.append(" ") }
            words += part.words.map {
                WordConfidence(start: $0.start + scalars.count, end: $0.end + scalars.count, confidence: $0.confidence)
            }
            scalars += text
        }
        return (String(String.UnicodeScalarView(scalars)), words, compactMap(\.score).min())
    }
}

extension Range<Double> {
    var length: Double { upperBound - lowerBound }
}

extension Unicode.Scalar {
    /// Whether it is a Chinese or Japanese character or punctuation mark, between which there are no spaces.
    fileprivate var isCJK: Bool {
        properties.isIdeographic || (0x3000...0x30FF).contains(value) || (0xFF00...0xFF9F).contains(value)
    }
}
