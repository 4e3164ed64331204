package import TableIO

/// The lines or rows of one file that are not data, for one reason.
package struct SkippedSummary: Codable, Equatable, Sendable {
    package enum Unit: String, Codable, Sendable {
        /// Counted from 1.
        case line
        /// Counted from 0, as in the rest of a report.
        case row
    }

    private static let maxListed = 100

    package let reason: SkippedLines.Reason
    package let unit: Unit
    package let count: Int
    /// The numbers of the first ones.
    package let numbers: [Int]

    static func all(of skipped: [SkippedLines]) -> [SkippedSummary] {
        SkippedLines.Reason.allCases.compactMap { reason in
            let lines = skipped.filter { $0.reason == reason }.flatMap(\.lines)
            guard !lines.isEmpty else { return nil }
            return SkippedSummary(
                reason: reason, unit: .line, count: lines.count, numbers: Array(lines.prefix(maxListed)))
        }
    }

    /// Such as "2 repeated headers (lines 102, 203)".
    package var phrase: String {
        let listed = numbers.prefix(3).map(String.init) + (count > 3 ? ["…"] : [])
        let plural = count == 1 ? "" : "s"
        return "\(count) \(reason.noun)\(plural) (\(unit.rawValue)\(plural) \(listed.joined(separator: ", ")))"
    }
}

extension SkippedSummary {
    init(emptyRows rows: [Int]) {
        self.init(reason: .emptyRow, unit: .row, count: rows.count, numbers: Array(rows.prefix(Self.maxListed)))
    }
}

extension SkippedLines.Reason {
    package var noun: String {
        switch self {
        case .header, .blank, .comment, .title, .footnote: rawValue + " line"
        case .subheader: "units row"
        case .totals: "totals row"
        case .repeatedHeader: "repeated header"
        case .emptyRow: "empty row"
        }
    }
}
