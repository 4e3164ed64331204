/// Maps each row to the line of the text file on which it starts, and lists the lines that are not part of a row.
/// Rows on consecutive lines are stored as one run.
public struct RowLines: Hashable, Sendable {
    private struct Run: Hashable, Sendable {
        let row: Int
        let line: Int
    }

    private var runs: [Run] = []

    /// The headers and the lines that were left out, in order. Batches may lack them.
    package internal(set) var skipped: [SkippedLines] = []

    public init() {}

    /// Records the one-based line of a zero-based row. Rows must be appended in ascending order.
    public mutating func append(row: Int, line: Int) {
        if let last = runs.last, line - last.line == row - last.row { return }
        runs.append(Run(row: row, line: line))
    }

    /// Appends the mapping for a later part of the file.
    mutating func append(_ other: RowLines, rowsBefore: Int, linesBefore: Int) {
        for run in other.runs { append(row: rowsBefore + run.row, line: linesBefore + run.line) }
        for run in other.skipped { skipped.add(run.renumbered { $0 + linesBefore }) }
    }

    /// Records lines that are not part of a row. They must be added in ascending order.
    package mutating func skip(_ lines: SkippedLines) { skipped.add(lines) }

    /// The line of a row, or nil if the source has no lines.
    ///
    /// - Complexity: O(log *n*) in the number of runs.
    public func line(of row: Int) -> Int? {
        var range = 0..<runs.count
        while !range.isEmpty {
            let middle = (range.lowerBound + range.upperBound) / 2
            range = runs[middle].row <= row ? middle + 1..<range.upperBound : range.lowerBound..<middle
        }
        guard range.lowerBound > 0 else { return nil }
        let run = runs[range.lowerBound - 1]
        return run.line + row - run.row
    }
}
