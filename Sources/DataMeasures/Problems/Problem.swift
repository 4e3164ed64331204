internal import QuorumCore

/// The defects, or the observations, that one id stands for, however many checks have found them.
struct Problem: Equatable, Sendable {
    /// What was found in one place, such as a pair of splits or a column.
    struct Line: Equatable {
        var tier: Tier
        /// `pass` for a few rows that a check has noted without an alarm.
        var verdict: Verdict
        /// The checks that found it. The first one's evidence shows it best.
        var checks: [String]
        var splits: [String] = []
        var column: String?
        /// Nil if the line is not about particular rows.
        var extent: Extent?
        /// The statement, and then its details.
        var clauses: [Message]
        /// In a report of several subsets, the subset that the line is about.
        var subset: String?

        var sentences: [String] {
            [(subset.map { $0 + ": " } ?? "") + clauses[0].sentence] + clauses.dropFirst().map(\.sentence)
        }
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

    /// The id of its check, or of its `ProblemFamily`.
    var id: String
    var title: String
    /// The worst line comes first.
    var lines: [Line]
    /// The checks that found it or only repeat it. The first one's evidence shows it best.
    var checks: [String]
    var splits: [String]
    /// The rows that the first line is about.
    var extent: Extent?
    /// Clauses about all lines, such as what cleaning would leave.
    var remarks: [Message] = []
    var quotes: [QuotedRow] = []
    /// What to do, if the findings allow more specific advice than `generalAdvice`.
    var remedy: Message?
    /// The advice of its first check.
    var generalAdvice: String?
    var repair = Repair.leaves
    /// The entries of `accept` that would accept it.
    var acceptances: [String] = []
    /// In a report of several subsets, the subsets that have the problem. It is empty if the problem is about the whole.
    var subsets: [String]?

    var tier: Tier { lines[0].tier }
    var isDefect: Bool { tier == .defect }
    var verdict: Verdict { lines[0].verdict }
    var advice: String? { remedy?.text ?? generalAdvice }

    /// Orders problems: failing defects, other defects, and then observations. The names are those of the JSON report.
    var severity: (rank: Int, name: String) { !isDefect ? (0, "minor") : verdict == .fail ? (2, "fail") : (1, "warn") }

    /// The title with the problem's size, such as `Duplicates, in 12 % of test`.
    var heading: String { title + (size.map { ", in " + $0 } ?? "") }

    var size: String? {
        guard let subsets, !subsets.isEmpty else { return extent?.phrase }
        return Wording.count(subsets.count, "subset")
    }
}

extension Problem {
    /// A problem that has one line and nothing else.
    init(id: String, title: String, _ line: Line) {
        self.init(id: id, title: title, lines: [line], checks: line.checks, splits: line.splits, extent: line.extent)
    }
}

extension [Problem] {
    var defects: [Problem] { filter(\.isDefect) }
    var observations: [Problem] { filter { !$0.isDefect } }
}

extension Message {
    /// The clause as a sentence. A name at its start keeps its case.
    var sentence: String { (startsWithArgument ? text : text.prefix(1).uppercased() + text.dropFirst()) + "." }
}
