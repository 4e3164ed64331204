internal import DatasetReader

/// Recognises rows that are overlapping windows over one text, so that an input repeats the target of the row before.
///
/// A row's text is its input followed by its target. Two rows are windows if the text of one ends with the start of the
/// other's text. A shifted target only resembles the neighbouring input, or quotes some other part of that input.
enum SlidingWindows {
    private static let maxComparedRows = 100
    private static let minComparedRows = 10
    /// The first window of each document continues no other row.
    private static let minShare = 0.5
    private static let minOverlapBytes = 20
    /// Bounds the work for a text that repeats itself.
    private static let maxCandidates = 8

    /// Returns, for each split that consists of windows, the offset from a row to the earlier window: -1 or 1.
    static func offsets(in sample: ModelSample, target: String) -> [Int: Int] {
        guard sample.label == nil, let input = sample.data.roles.text?.column, input != target else { return [:] }
        var offsets: [Int: Int] = [:]
        for (split, rows) in sample.ranges.enumerated() where rows.count >= minComparedRows {
            let compared = rows.prefix(maxComparedRows)
            func cells(_ column: String) -> [String] {
                sample.texts(column, in: compared).map { String(decoding: $0, as: UTF8.self) }
            }
            let texts = zip(withoutTemplate(cells(input)), cells(target)).map { words(of: $0 + $1) }
            let neighbours = Array(zip(texts, texts.dropFirst()).filter { $0 != $1 })
            let needed = max(minComparedRows, Int(minShare * Double(neighbours.count)))
            if neighbours.count(where: { overlaps(endOf: $0, startOf: $1) }) >= needed {
                offsets[split] = -1
            } else if neighbours.count(where: { overlaps(endOf: $1, startOf: $0) }) >= needed {
                offsets[split] = 1
            }
        }
        return offsets
    }

    /// Removes the start and the end that all inputs share, such as the instruction `Continue:`.
    private static func withoutTemplate(_ inputs: [String]) -> [String] {
        let head = inputs.map { zip($0, inputs[0]).prefix(while: ==).count }.min()!
        let tail = inputs.map { zip($0.reversed(), inputs[0].reversed()).prefix(while: ==).count }.min()!
        return inputs.map { String($0.dropFirst(head).dropLast(tail)) }
    }

    /// Punctuation is not compared, because the period that ends every input looks like a part of a template.
    private static func words(of text: String) -> [UInt8] {
        Array(
            String(text.unicodeScalars.filter { $0.properties.isAlphabetic || $0.properties.numericType != nil }).utf8)
    }

    private static func overlaps(endOf earlier: [UInt8], startOf later: [UInt8]) -> Bool {
        guard earlier.count >= minOverlapBytes, later.count >= minOverlapBytes else { return false }
        let head = later.prefix(minOverlapBytes)
        let starts = (0...earlier.count - minOverlapBytes).filter {
            earlier[$0] == later[0] && earlier[$0...].starts(with: head)
        }
        return starts.prefix(maxCandidates).contains { later.starts(with: earlier[$0...]) }
    }
}
