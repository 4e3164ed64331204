/// Consecutive lines of a file that are not part of a row.
package struct SkippedLines: Hashable, Sendable {
    package enum Reason: String, Codable, CaseIterable, Sendable {
        case header, blank, comment, title, subheader, footnote, totals
        case repeatedHeader = "repeated_header"
        case emptyRow = "empty_row"

        /// Whether it is only a guess that such lines are not rows.
        package var isGuess: Bool { ![.header, .blank, .comment].contains(self) }
    }

    package let reason: Reason
    /// Counted from 1.
    package fileprivate(set) var lines: Range<Int>

    package init(_ reason: Reason, _ lines: Range<Int>) {
        self.reason = reason
        self.lines = lines
    }

    package init(_ reason: Reason, line: Int) { self.init(reason, line..<line + 1) }

    func renumbered(_ number: (Int) -> Int) -> SkippedLines {
        let first = number(lines.lowerBound)
        return SkippedLines(reason, first..<Swift.max(first, number(lines.upperBound - 1)) + 1)
    }
}

extension [SkippedLines] {
    /// Appends lines, or extends the last element if they continue it.
    mutating func add(_ next: SkippedLines) {
        guard !next.lines.isEmpty else { return }
        guard let last, last.reason == next.reason, last.lines.upperBound == next.lines.lowerBound else {
            return append(next)
        }
        self[count - 1].lines = last.lines.lowerBound..<next.lines.upperBound
    }
}
