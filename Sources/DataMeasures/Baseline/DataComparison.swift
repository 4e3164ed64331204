internal import QuorumCore
internal import Statistics
internal import TableScans

/// Compares a dataset with what an earlier report has recorded of it.
struct DataComparison {
    private typealias Pair = (now: DataSnapshot.Split, before: RecordedSplit)

    /// A change must be this significant, after adjusting for the number of columns.
    private static let significance = 0.001
    private static let maxNames = 12

    private let report: Report
    private let earlier: EarlierReport
    private let splits: [Pair]
    private let columns: [ColumnVersions]
    private let shifts: [(column: ColumnVersions, shift: ColumnShift)]
    /// By split: for all inputs, and for each half of them.
    private let views: [String: [SampleOverlap?]]
    /// By split: for all inputs or, if those have changed, for a half that has not.
    private let overlaps: [String: SampleOverlap]

    init(_ report: Report, since earlier: EarlierReport) {
        self.report = report
        self.earlier = earlier
        let current = report.snapshot?.splits ?? []
        splits = current.compactMap { now in earlier.split(now.name, among: current.count).map { (now, $0) } }
        columns = splits.filter { $0.now.rows > 0 && $0.before.rows > 0 }.flatMap { pair in
            let before = Dictionary(pair.before.columns.map { ($0.name, $0) }) { first, _ in first }
            return pair.now.columns.compactMap { now in
                before[now.name].map { ColumnVersions(split: pair, now: now, before: $0) }
            }
        }
        shifts = Self.significant(
            columns.compactMap { pair in ColumnShift(pair.now, since: pair.before).map { (pair, $0) } }
        ) { $0.1.p }
        views = Dictionary(splits.map { ($0.now.name, zip($0.before.samples, $0.now.samples).map(SampleOverlap.init)) })
        { $1 }
        overlaps = views.compactMapValues { views in
            views.first??.novelty ?? 1 < 0.5 ? views[0] : views.first { $0?.isIntact == true } ?? views.first ?? nil
        }
    }

    /// The largest share of new rows in the given splits, or in any.
    func novelty(in names: [String]) -> Double? {
        overlaps.filter { names.isEmpty || names.contains($0.key) }.map(\.value.novelty).max()
    }

    /// A result for each kind of change.
    var results: [CheckResult] {
        DataChange.allCases.map { change in
            guard report.snapshot != nil || change == .checks else {
                return change.plainResult(of: .skipped("the report was made without a snapshot of the data"))
            }
            func result(_ findings: [Finding], otherwise overview: String) -> CheckResult {
                change.result(of: findings.map { [$0] }, overview: overview)
            }
            return switch change {
            case .rows: result(rowChanges, otherwise: "each split has about as many rows as before")
            case .columns: change.result(of: columnChanges, overview: "the columns and their types are as before")
            case .missing: result(missingChanges, otherwise: "about as many values are missing as before")
            case .labels: result(relabeling + shiftFindings(ofLabel: true), otherwise: labelsAsBefore)
            case .distributions: result(distributionChanges, otherwise: "no column's distribution has shifted")
            case .times: result(periodChanges, otherwise: "no recorded period has shrunk or jumped")
            case .keys: result(repeatedKeys, otherwise: "no column that was recorded as unique has repeats")
            case .checks: change.result(of: lostChecks, overview: "every check that ran before has run again")
            }
        }
    }

    private var rowChanges: [Finding] {
        let names = report.snapshot!.splits.map(\.name)
        let gone = earlier.splits.map(\.name).filter { name in !splits.contains { $0.before.name == name } }
        let added = earlier.splits.isEmpty ? [] : names.filter { name in !splits.contains { $0.now.name == name } }
        let resized = splits.compactMap { now, before -> Finding? in
            let ratio = Double(now.rows) / Double(max(1, before.rows))
            if now.rows < before.rows, 1 - ratio >= threshold(DataChange.warnLoss) - 1e-9 {
                return finding(
                    "lost", Verdict(fails: 1 - ratio >= threshold(DataChange.failLoss), warns: true),
                    "\(now.name) has lost \(percent: 1 - ratio) of its rows (\(count: before.rows) before, \(count: now.rows) now)",
                    in: [now.name], size: .init(rows: before.rows - now.rows, of: before.rows))
            }
            guard now.rows > before.rows, ratio >= threshold(DataChange.warnFactor) else { return nil }
            return finding(
                "gained", .warn,
                "\(now.name) has \(decimal: ratio, 1) times as many rows (\(count: before.rows) before, \(count: now.rows) now)",
                in: [now.name], size: .init(ratio, unit: "factor"))
        }
        return gone.map { finding("absent", .fail, "the split '\($0)' is gone", in: [$0]) } + resized
            + added.map { finding("added", .warn, "the split '\($0)' is new", in: [$0]) }
    }

    /// The columns that are gone or new in the same splits form one group.
    private var columnChanges: [[Finding]] {
        func changed(_ find: (Pair) -> [String], _ describe: (_ column: String, _ splits: [String]) -> Finding)
            -> [[Finding]]
        {
            let found = splits.map(find)
            return found.distinct.filter { !$0.isEmpty }.map { names in
                let places = found.indices.filter { found[$0] == names }.map { splits[$0].now.name }
                let list = ReportValue.list(names.map { .text($0) })
                return names.map { describe($0, places).with(values: ["columns": list]) }
            }
        }
        func names(of columns: [String], without others: [String]) -> [String] {
            let others = Set(others)
            return columns.filter { !others.contains($0) }
        }
        let gone = changed {
            names(of: $0.before.columns.map(\.name), without: $0.now.columns.map(\.name))
        } _: {
            finding("absent", .fail, "the column '\($0)' is gone\(place($1))", column: $0, in: $1)
        }
        let added = changed {
            names(of: $0.now.columns.map(\.name), without: $0.before.columns.map(\.name))
        } _: {
            finding("added", .warn, "the column '\($0)' is new\(place($1))", column: $0, in: $1)
        }
        return gone + columns.compactMap(typeChange).map { [$0] } + added
    }

    private func typeChange(of column: ColumnVersions) -> Finding? {
        let (now, before, splits) = (column.now, column.before, [column.split.now.name])
        if before.type == "text", now.type != "text", now.hasColumnMarkers, earlier.lacksColumnMarkers {
            return finding(
                "type", .warn,
                "'\(now.name)'\(place(splits)) is text in the baseline, whose release did not know its marker of missing "
                    + "values; write a new baseline", column: now.name, in: splits)
        }
        if ![nil, now.type, RecordedColumn.emptyType].contains(before.type), now.type != RecordedColumn.emptyType {
            return finding(
                "type", .fail, "'\(now.name)' had the type \(before.type!), and has \(now.type) now\(place(splits))",
                column: now.name, in: splits)
        }
        guard before.isQuoted == false, now.isQuoted == true else { return nil }
        return finding(
            "stored_type", .warn, "'\(now.name)' has \(now.type)s that are now stored as strings\(place(splits))",
            column: now.name, in: splits)
    }

    private var periodChanges: [Finding] {
        columns.compactMap { column in
            let splits = [column.split.now.name]
            return column.periodChange(novelty: novelty(in: splits) ?? 1, place: place(splits)).map {
                finding($0.kind.rawValue, .warn, $0.statement, column: column.now.name, in: splits)
            }
        }
    }

    private var repeatedKeys: [Finding] {
        columns.compactMap { column in
            let (name, splits) = (column.now.name, [column.split.now.name])
            guard let rows = column.newRepeats(novelty: novelty(in: splits) ?? 1) else { return nil }
            return finding(
                "repeats", .warn,
                "'\(name)' was unique, and now repeats a value in \(count: rows) row\(plural: rows)\(place(splits))",
                column: name, in: splits, size: .init(rows: rows, of: column.split.now.rows))
        }
    }

    private var missingChanges: [Finding] {
        let tested = columns.compactMap { pair -> (ColumnVersions, before: Double, p: Double)? in
            let rows = (before: pair.split.before.rows, now: pair.split.now.rows)
            let now = pair.now.tally.kinds.missing
            guard let before = pair.before.missing.map({ min($0, rows.before) }), before + now > 0 else { return nil }
            let test = ChiSquare.independence([[before, rows.before - before], [now, rows.now - now]])
            let p = ChiSquare.survival(test.statistic / pair.now.designEffect, freedom: 1)
            return (pair, Double(before) / Double(rows.before), p)
        }
        return Self.significant(tested, p: \.p).compactMap { pair, before, _ in
            let name = pair.now.name
            let now = Double(pair.now.tally.kinds.missing) / Double(pair.split.now.rows)
            guard abs(now - before) >= threshold(DataChange.warnMissing, name) else { return nil }
            return finding(
                nil, Verdict(fails: now - before >= threshold(DataChange.failMissing, name), warns: true),
                "'\(name)' is missing in \(percent: now) of \(pair.split.now.name), and was missing in \(percent: before)",
                column: name, in: [pair.split.now.name], size: .init(abs(now - before), unit: "change in share"))
        }
    }

    private var relabeling: [Finding] {
        guard let targets = report.snapshot?.targets, targets == earlier.targets else { return [] }
        return splits.compactMap { now, _ in
            guard let overlap = overlaps[now.name], overlap.exceedsChance else { return nil }
            let share = Double(overlap.relabeled) / Double(overlap.compared)
            guard share >= threshold(DataChange.warnRelabeled) else { return nil }
            return finding(
                "relabeled", Verdict(fails: share >= threshold(DataChange.failRelabeled), warns: true),
                "\(percent: share) of the unchanged rows of \(now.name) have another label in \(names: targets) "
                    + "(\(count: overlap.relabeled) of \(count: overlap.compared) compared)",
                column: targets.joined(separator: ", "), in: [now.name], size: .init(share, unit: "share"))
        }
    }

    private var labelsAsBefore: String {
        guard let targets = report.snapshot?.targets, !targets.isEmpty else { return "there are no labels" }
        let compared = targets == earlier.targets ? overlaps.values.reduce(0) { $0 + $1.compared } : 0
        let rows =
            earlier.targets == nil
            ? "the earlier report has no sample of rows, so their labels were not compared"
            : compared == 0
                ? "no sampled row is unchanged, so their labels were not compared"
                : "the labels of a sample of \(Wording.count(compared, "unchanged row")) were compared"
        let relabeled = compared > 0 ? overlaps.values.reduce(0) { $0 + $1.relabeled } : 0
        let differences =
            relabeled > 0
            ? ", and \(Wording.count(relabeled)) \(relabeled == 1 ? "differs" : "differ"), too few to warn" : ""
        return "the labels' shares are about as before; " + rows + differences
    }

    /// Changed cells are reported only if no other change of a column explains them.
    private var distributionChanges: [Finding] {
        let shifted = shiftFindings(ofLabel: false)
        guard shifted.isEmpty, missingChanges.isEmpty, columnChanges.isEmpty,
            report.snapshot?.targets == earlier.targets
        else { return shifted }
        return splits.compactMap { now, _ in
            guard let views = views[now.name], views.count == 3, let all = views[0],
                let half = (0..<2).first(where: { views[1 + $0]?.isIntact == true }),
                case let share = all.novelty - views[1 + half]!.novelty, share >= threshold(DataChange.warnCells)
            else { return nil }
            let changed = columns.filter {
                $0.split.now.name == now.name && TableTally.half(of: $0.now.name) != half && $0.hasChangedCells
            }.map(\.now.name)
            // Older baselines have no digests of cells.
            let suspects =
                changed.isEmpty ? report.snapshot!.inputs.filter { TableTally.half(of: $0) != half } : changed
            let percentage = Wording.decimal(100 * share, 0) + " %"
            let statement: Message =
                changed.isEmpty && suspects.count > 1
                ? "about \(percentage, as: .figure) of the rows of \(now.name) are as before except in some cells; the "
                    + "earlier report does not show in which columns, so write a new baseline"
                : "about \(percentage, as: .figure) of the rows of \(now.name) are as before except in "
                    + "\(names: suspects, limit: Self.maxNames)"
            return finding("cells", .warn, statement, in: [now.name], size: .init(share, unit: "share"))
        }
    }

    private func shiftFindings(ofLabel: Bool) -> [Finding] {
        shifts.filter { ($0.column.now.name == report.snapshot?.label) == ofLabel }
            .sorted { $0.shift.stabilityIndex > $1.shift.stabilityIndex }.compactMap { pair, shift in
                let name = pair.now.name
                guard shift.stabilityIndex >= threshold(DataChange.warnPSI, name) else { return nil }
                return finding(
                    nil, Verdict(fails: shift.stabilityIndex >= threshold(DataChange.failPSI, name), warns: true),
                    "'\(name)' has shifted\(place([pair.split.now.name])): \(shift.largestChange)",
                    column: name, in: [pair.split.now.name], size: .init(shift.stabilityIndex, unit: "PSI")
                ).with(statistic: "PSI " + Wording.decimal(shift.stabilityIndex))
            }
    }

    /// A check that `--checks` leaves out is not lost. The checks with the same reason form one group.
    private var lostChecks: [[Finding]] {
        let lost = earlier.checks.filter { before in
            before.verdict > .skipped && report[check: before.id].map { $0.verdict == .skipped } ?? report.ranAllChecks
                && Measures.knownCheckIDs.contains(before.id) && !ReadingCheck.ids.contains(before.id)
                && !Growth(novelty: novelty(in: [])).runsByChance(before.id)
        }.map { before in
            let skipped = report[check: before.id].map { Message(verbatim: $0.summary) }
            return (id: before.id, reason: skipped ?? Message("the settings have no such rule"))
        }
        return lost.map(\.reason).distinct.map { reason in
            lost.filter { $0.reason == reason }.map {
                finding($0.id, .warn, "\($0.id) no longer runs: \(reason)", in: []).with(values: [
                    "kind": .text("skipped")
                ])
            }
        }
    }

    private func finding(
        _ kind: String?, _ verdict: Verdict, _ statement: Message, column: String? = nil, in splits: [String],
        size: Finding.Size = .whole
    ) -> Finding {
        Finding(
            verdict: verdict, column: column, splits: splits, kind: kind, size: size, statement: statement,
            requiresKind: kind != nil
        ).with(values: ["kind": .text(kind ?? "shift")])
    }

    /// Names the splits, unless they are all.
    private func place(_ names: [String]) -> Message {
        names.count == report.inputs.count ? "" : " in \(Message(series: names.map { Message(verbatim: $0) }))"
    }

    private func threshold(_ threshold: Threshold, _ column: String? = nil) -> Double {
        threshold.value(in: report.thresholds, column: column)
    }

    private static func significant<Test>(_ tests: [Test], p: (Test) -> Double) -> [Test] {
        zip(tests, BenjaminiHochberg.adjusted(tests.map(p))).filter { $1 < significance }.map(\.0)
    }
}
