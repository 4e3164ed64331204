internal import DatasetReader
internal import QuorumCore

/// Likely wrong labels, and the parts of a report that are the same whichever model found them.
struct LabelIssues {
    /// `given` and `suggested` are indices into `labels`.
    struct Issue {
        let split: Int
        let row: Int
        let given: Int
        let suggested: Int
        /// The probability of the given label.
        let score: Double
    }

    private static let maxPairs = 100
    private static let maxHeatMapLabels = 20

    let issues: [Issue]
    let labels: [String]

    func flaggedRows(column: String?, areSurplus: Bool) -> [FlaggedRow] {
        let reasons = labels.map { FlaggedRow.Reason("label_error", column: column, suggestedLabel: $0) }
        return issues.map {
            FlaggedRow(
                split: $0.split, row: $0.row, reason: reasons[$0.suggested], isSurplus: areSurplus, score: $0.score)
        }
    }

    func details(of issue: Issue) -> [ReportValue.Member] {
        [
            .init(name: "given", value: .text(labels[issue.given])),
            .init(name: "suggested", value: .text(labels[issue.suggested])),
            .init(name: "score", value: .number(issue.score)),
        ]
    }

    /// - Parameter rows: The split of each row that was judged.
    func splits(_ rows: [Int], _ data: MeasuredData) -> [ReportValue] {
        data.splits.indices.map { split in
            let (issueCount, all) = (issues.count { $0.split == split }, rows.count { $0 == split })
            return [
                "split": .text(data.splits[split].name), "rows": .integer(all), "issues": .integer(issueCount),
                "issues_interval": WilsonInterval.of(issueCount, in: all),
            ]
        }
    }

    /// The pairs of a given and a suggested label, the most frequent first.
    private var counts: [(given: Int, suggested: Int, rows: Int)] {
        Dictionary(grouping: issues) { [$0.given, $0.suggested] }
            .map { (given: $0.key[0], suggested: $0.key[1], rows: $0.value.count) }
            .sorted { ($1.rows, $0.given, $0.suggested) < ($0.rows, $1.given, $1.suggested) }
    }

    /// Returns how many of the judged labels are likely wrong, and the most frequent confusion.
    func statement(judged: Int) -> Message {
        guard let pair = counts.first else { return "no label stands out as wrong" }
        return "\(count: issues.count) likely error\(plural: issues.count) in \(count: judged) label\(plural: judged), "
            + "most often '\(subject: labels[pair.given])' where the model says '\(subject: labels[pair.suggested])'"
    }

    var pairs: [ReportValue] {
        counts.prefix(Self.maxPairs).map {
            ["given": .text(labels[$0.given]), "suggested": .text(labels[$0.suggested]), "rows": .integer($0.rows)]
        }
    }

    var figures: [Figure] {
        let counts = counts
        guard let most = counts.first?.rows, labels.count <= Self.maxHeatMapLabels else { return [] }
        var cells = [[Int]](repeating: Array(repeating: 0, count: labels.count), count: labels.count)
        for pair in counts { cells[pair.given][pair.suggested] = pair.rows }
        let map = HeatMap(
            title: "Given labels (rows) and suggested labels (columns)", rows: labels, columns: labels,
            values: cells.map { $0.map { $0 == 0 ? nil : Double($0) / Double(most) } },
            words: cells.map { $0.map { $0 == 0 ? "" : Wording.count($0) } })
        return [.heatMap(map)]
    }
}
