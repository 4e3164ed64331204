/// One thing that is wrong with a dataset, however many checks have found it.
struct Problem: Equatable, Sendable {
    enum Severity: String, CaseIterable, Comparable {
        case minor, warn, fail

        static func < (a: Self, b: Self) -> Bool { allCases.firstIndex(of: a)! < allCases.firstIndex(of: b)! }
    }

    /// The rows that a problem harms.
    struct Extent: Equatable {
        let rows: Int
        let total: Int
        /// Nil for all rows.
        let split: String?

        var share: Double { Double(rows) / Double(max(1, total)) }

        /// Such as `12 % of test`. Some rows are never rounded to none, or to all.
        var phrase: String {
            let percent =
                share < 0.001
                ? "< 0.1"
                : share < 0.01
                    ? Wording.decimal(100 * share, 1) : Wording.decimal(rows < total ? min(99, 100 * share) : 100, 0)
            return "\(percent) % of \(split ?? "all rows")"
        }
    }

    /// What the report's repair command does about a problem.
    enum Repair: String {
        case solves, reduces, leaves
    }

    /// That of its check, or of its `ProblemFamily`.
    var id: String
    var title: String
    var severity: Severity
    /// The checks that found it. The first one's evidence shows it best.
    var checks: [String]
    var splits: [String]
    /// Nil if it is not about particular rows.
    var extent: Extent?
    /// Whole sentences.
    var statement: String
    var details: [String] = []
    var quotes: [QuotedRow]
    var advice: String?
    var repair: Repair
    /// The entries of `accept` that would accept it.
    var acceptances: [String]
    /// In a report of several subsets, the subsets that have the problem. It is empty if the problem is about the whole.
    var subsets: [String]?

    /// The title with the problem's size, such as `Duplicates, in 12 % of test`.
    var heading: String { title + (size.map { ", in " + $0 } ?? "") }

    var size: String? {
        guard let subsets, !subsets.isEmpty else { return extent?.phrase }
        return Wording.count(subsets.count, "subset")
    }

    var verdict: Verdict { Verdict(fails: severity == .fail, warns: severity == .warn) }

    var value: ReportValue {
        func texts(_ texts: [String]) -> ReportValue { .list(texts.map { .text($0) }) }
        let value: ReportValue = [
            "id": .text(id), "title": .text(title), "severity": .text(severity.rawValue), "checks": texts(checks),
            "splits": texts(splits), "rows": ReportValue(extent?.rows), "of_rows": ReportValue(extent?.total),
            "statement": .text(statement), "details": texts(details), "quotes": .list(quotes.map(\.value)),
            "advice": ReportValue(advice), "repair": .text(repair.rawValue), "accept": texts(acceptances),
        ]
        return value.adding(subsets.map { [.init(name: "subsets", value: texts($0))] } ?? [])
    }
}
