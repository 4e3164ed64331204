internal import QuorumCore
internal import Statistics

/// Compares a dataset with what an earlier report has recorded of it.
///
/// The new rows of a split are judged by its history if that is long enough, and otherwise by fixed limits. A limit that
/// the user has set always applies.
struct DataComparison {
    /// By a fixed limit, a change must also be this significant, after adjusting for the number of columns.
    private static let significance = 0.001

    let report: Report
    let earlier: EarlierReport
    let splits: [SplitVersions]
    /// The day of the run.
    let day = Day.today
    /// Whether the run is to add a version, so that unchanged data may be a delivery that has not come.
    let expectsNewRows: Bool

    init(_ report: Report, since earlier: EarlierReport, expectsNewRows: Bool) {
        (self.report, self.earlier, self.expectsNewRows) = (report, earlier, expectsNewRows)
        let current = report.snapshot?.splits ?? []
        let isOnly = current.count == 1 && earlier.splits.count == 1
        splits = current.compactMap { [day] now in
            earlier.splits.first { isOnly || $0.name == now.name }.map {
                SplitVersions(now, since: $0, in: earlier.history, isOnly: isOnly, on: day)
            }
        }
    }

    /// Every column that both versions of a split have.
    var columns: [(split: SplitVersions, column: ColumnVersions)] {
        splits.flatMap { split in split.columns.map { (split, $0) } }
    }

    var isUnchanged: Bool {
        !splits.isEmpty && splits.count == report.inputs.count && splits.count == earlier.splits.count
            && splits.allSatisfy { $0.arrival == .unchanged }
    }

    /// The given splits, or all.
    private func splits(named names: [String]) -> [SplitVersions] {
        splits.filter { names.isEmpty || names.contains($0.now.name) }
    }

    /// The largest share of new rows in the given splits, or in any.
    func novelty(in names: [String]) -> Double? { splits(named: names).compactMap(\.novelty).max() }

    /// The rows that were appended to the given splits, or to all. Nil if there are none, or if a split was replaced.
    func appendedRows(in names: [String]) -> Int? {
        let changed = splits(named: names).filter { $0.arrival != .unchanged }
        guard !changed.isEmpty, changed.allSatisfy({ $0.arrival == .appended }) else { return nil }
        return changed.reduce(0) { $0 + $1.history.today.rows }
    }

    /// Whether rows were appended to the given splits, or to all, or have replaced most of the earlier ones.
    func hasNewRows(in names: [String]) -> Bool { appendedRows(in: names) != nil || novelty(in: names) ?? 0 > 0.5 }

    /// Whether the given splits, or all, have a history that is long enough to judge them.
    func hasHistory(in names: [String]) -> Bool {
        splits(named: names).contains { $0.history.count >= History.minVersions }
    }

    func newRowsSize(of finding: Finding, in check: String) -> NewRowsSize {
        let before = earlier[check: check]?.findings?.first { $0.finding.isSame(as: finding) }
        return NewRowsSize(finding.size, since: before?.finding.size, appendedRows: appendedRows(in: finding.splits))
    }

    /// A result for each kind of change.
    var results: [CheckResult] {
        let (ofLabel, ofOthers, ofTimes) = shifts
        let (missing, structure) = (missingChanges, columnChanges)
        // Changed cells are reported only if no other change of a column explains them.
        let isExplained = !ofOthers.isEmpty || !missing.isEmpty || !structure.isEmpty
        return DataChange.allCases.map { change in
            guard report.snapshot != nil || change == .checks else {
                return change.plainResult(of: .skipped("the report was made without a snapshot of the data"))
            }
            func result(_ findings: [Finding], otherwise overview: String) -> CheckResult {
                change.result(of: findings, overview: overview)
            }
            func unusual(_ findings: [Finding]) -> [Finding] { findings.filter { !recurs($0, of: change) } }
            return switch change {
            case .rows: result(rowChanges, otherwise: "each split has about as many rows as before")
            case .columns: result(unusual(structure), otherwise: "the columns and their types are as before")
            case .missing: result(missing, otherwise: "about as many values are missing as before")
            case .labels: result(unusual(relabeling) + ofLabel, otherwise: labelsAsBefore)
            case .distributions:
                result(isExplained ? ofOthers : unusual(cellChanges), otherwise: "no column's distribution has shifted")
            case .times: result(periodChanges + ofTimes, otherwise: "no recorded period has shrunk or jumped")
            case .keys: result(unusual(repeatedKeys), otherwise: "no column that was recorded as unique has repeats")
            case .checks: result(lostChecks, otherwise: "every check that ran before has run again")
            }
        }
    }

    /// Whether the history shows that this change comes with many versions, as that of a column's type may.
    private func recurs(_ finding: Finding, of change: DataChange) -> Bool {
        earlier.history.isUsual(NewRowsSize(finding.size), of: finding.key(in: change.id), inAtLeast: 2)
    }

    /// The keys and sizes of the changes that `results` leaves out because they recur.
    var recurring: [(String, Double)] {
        let all: [(DataChange, [Finding])] = [
            (.labels, relabeling), (.distributions, cellChanges), (.keys, repeatedKeys),
            (.columns, columnChanges),
        ]
        return all.flatMap { change, findings in
            findings.filter { recurs($0, of: change) }.map { ($0.key(in: change.id), NewRowsSize($0.size).value) }
        }
    }

    func finding(
        _ kind: String?, _ verdict: Verdict, _ statement: Message, column: String? = nil, in splits: [String],
        size: Finding.Size = .whole
    ) -> Finding {
        Finding(
            verdict: verdict, column: column, splits: splits, kind: kind, size: size, statement: statement,
            requiresKind: kind != nil
        )
    }

    /// Names the splits, unless they are all.
    func place(_ names: [String]) -> Message {
        names.count == report.inputs.count ? "" : " in \(Message(series: names.map { Message(verbatim: $0) }))"
    }

    func threshold(_ threshold: Threshold, _ column: String? = nil) -> Double {
        threshold.value(in: report.thresholds, column: column)
    }

    /// Whether the user has changed one of these thresholds. A file that lists all of them with their defaults has not.
    func isDeclared(_ thresholds: Threshold..., for column: String? = nil) -> Bool {
        thresholds.contains { threshold($0, column) != $0.defaultValue }
    }

    /// Whether each of these p-values is significant.
    static func areSignificant(_ pValues: [Double]) -> [Bool] {
        BenjaminiHochberg.adjusted(pValues).map { $0 < significance }
    }
}
