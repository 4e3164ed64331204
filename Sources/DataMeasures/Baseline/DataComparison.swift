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
            let (symptoms, sound): ([Symptom], String) =
                switch change {
                case .rows: (rowChanges, "each split has about as many rows as before")
                case .columns: (columnChanges, "the columns and their types are as before")
                case .missing: (missingChanges, "about as many values are missing as before")
                case .labels: (relabeling + shiftSymptoms(ofLabel: true), labelsAsBefore)
                case .distributions: (distributionChanges, "no column's distribution has shifted")
                case .times: (periodChanges, "no recorded period has shrunk or jumped")
                case .keys: (repeatedKeys, "no column that was recorded as unique has repeats")
                case .checks: (lostChecks, "every check that ran before has run again")
                }
            var measurement = Measurement(symptoms, otherwise: sound, exampleLimit: 0)
            measurement.advice = change.advice
            return change.plainResult(of: .measured(measurement))
        }
    }

    private var rowChanges: [Symptom] {
        let names = report.snapshot!.splits.map(\.name)
        let gone = earlier.splits.map(\.name).filter { name in !splits.contains { $0.before.name == name } }
        let added = earlier.splits.isEmpty ? [] : names.filter { name in !splits.contains { $0.now.name == name } }
        let resized = splits.compactMap { now, before -> Symptom? in
            let ratio = Double(now.rows) / Double(max(1, before.rows))
            let rows = "\(Wording.count(before.rows)) before, \(Wording.count(now.rows)) now"
            if now.rows < before.rows, 1 - ratio >= threshold(DataChange.warnLoss) - 1e-9 {
                return symptom(
                    "lost", Verdict(fails: 1 - ratio >= threshold(DataChange.failLoss), warns: true),
                    "\(now.name) has lost \(Wording.percent(1 - ratio)) of its rows (\(rows))", in: [now.name],
                    size: .init(rows: before.rows - now.rows, of: before.rows))
            }
            guard now.rows > before.rows, ratio >= threshold(DataChange.warnFactor) else { return nil }
            return symptom(
                "gained", .warn, "\(now.name) has \(Wording.decimal(ratio, 1)) times as many rows (\(rows))",
                in: [now.name], size: .init(ratio, unit: "factor"))
        }
        return gone.map { symptom("absent", .fail, "the split '\($0)' is gone", in: [$0]) } + resized
            + added.map { symptom("added", .warn, "the split '\($0)' is new", in: [$0]) }
    }

    private var columnChanges: [Symptom] {
        func changed(_ kind: String, _ verdict: Verdict, _ state: String, _ find: (Pair) -> [String]) -> [Symptom] {
            let found = splits.map(find)
            return found.indices.filter { !found[$0].isEmpty && found.firstIndex(of: found[$0]) == $0 }.map { index in
                let names = found[index]
                let places = found.indices.filter { found[$0] == found[index] }.map { splits[$0].now.name }
                let subject =
                    names.count == 1
                    ? "the column '\(names[0])' is" : "the columns \(Wording.list(names, limit: Self.maxNames)) are"
                var symptom = symptom(kind, verdict, "\(subject) \(state)\(place(places))", in: places)
                symptom.columns = names
                symptom.findings = names.map {
                    Finding(verdict: verdict, column: $0, splits: places, kind: kind, size: .whole, requiresKind: true)
                }
                return symptom
            }
        }
        func names(_ names: [String], without others: [String]) -> [String] {
            let others = Set(others)
            return names.filter { !others.contains($0) }
        }
        let retyped = symptoms { column in
            let now = column.now
            let before = column.before
            if before.type == "text", now.type != "text", now.hasColumnMarkers, earlier.lacksColumnMarkers {
                let cause = "whose release did not know its marker of missing values; write a new baseline"
                return ("type", .warn, "is text in the baseline, \(cause)", .whole)
            }
            if ![nil, now.type, RecordedColumn.emptyType].contains(before.type), now.type != RecordedColumn.emptyType {
                return ("type", .fail, "had the type \(before.type!), and has \(now.type) now", .whole)
            }
            return before.isQuoted == false && now.isQuoted == true
                ? ("stored_type", .warn, "has \(now.type)s that are now stored as strings", .whole) : nil
        }
        return changed("absent", .fail, "gone") {
            names($0.before.columns.map(\.name), without: $0.now.columns.map(\.name))
        }
            + retyped
            + changed("added", .warn, "new") {
                names($0.now.columns.map(\.name), without: $0.before.columns.map(\.name))
            }
    }

    private var periodChanges: [Symptom] {
        symptoms {
            $0.periodChange(novelty: novelty(in: [$0.split.now.name]) ?? 1).map { ($0.kind, .warn, $0.phrase, .whole) }
        }
    }

    private var repeatedKeys: [Symptom] {
        symptoms { column in
            column.newRepeats(novelty: novelty(in: [column.split.now.name]) ?? 1).map {
                (
                    "repeats", .warn, "was unique, and now repeats a value in \(Wording.count($0, "row"))",
                    .init(rows: $0, of: column.split.now.rows)
                )
            }
        }
    }

    /// - Parameter change: Its phrase follows the column's name.
    private func symptoms(
        _ change: (ColumnVersions) -> (kind: String, verdict: Verdict, phrase: String, size: Finding.Size)?
    ) -> [Symptom] {
        columns.compactMap { column in
            let splits = [column.split.now.name]
            return change(column).map {
                symptom(
                    $0.kind, $0.verdict, "'\(column.now.name)' \($0.phrase)\(place(splits))", column: column.now.name,
                    in: splits, size: $0.size)
            }
        }
    }

    private var missingChanges: [Symptom] {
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
            return symptom(
                nil, Verdict(fails: now - before >= threshold(DataChange.failMissing, name), warns: true),
                "'\(name)' is missing in \(Wording.percent(now)) of \(pair.split.now.name), and was in \(Wording.percent(before))",
                column: name, in: [pair.split.now.name], size: .init(abs(now - before), unit: "change in share"))
        }
    }

    private var relabeling: [Symptom] {
        guard let targets = report.snapshot?.targets, targets == earlier.targets else { return [] }
        return splits.compactMap { now, _ in
            guard let overlap = overlaps[now.name], overlap.exceedsChance else { return nil }
            let share = Double(overlap.relabeled) / Double(overlap.compared)
            guard share >= threshold(DataChange.warnRelabeled) else { return nil }
            return symptom(
                "relabeled", Verdict(fails: share >= threshold(DataChange.failRelabeled), warns: true),
                "\(Wording.percent(share)) of the unchanged rows of \(now.name) have another label in "
                    + "\(Wording.list(targets)) (\(Wording.count(overlap.relabeled)) of \(Wording.count(overlap.compared)) "
                    + "compared)",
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
    private var distributionChanges: [Symptom] {
        let shifted = shiftSymptoms(ofLabel: false)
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
            let place =
                changed.isEmpty && suspects.count > 1
                ? "some cells; the earlier report does not show in which columns, so write a new baseline"
                : Wording.list(suspects, limit: Self.maxNames)
            return symptom(
                "cells", .warn,
                "about \(Wording.decimal(100 * share, 0)) % of the rows of \(now.name) are as before except in "
                    + place,
                in: [now.name], size: .init(share, unit: "share"))
        }
    }

    private func shiftSymptoms(ofLabel: Bool) -> [Symptom] {
        shifts.filter { ($0.column.now.name == report.snapshot?.label) == ofLabel }
            .sorted { $0.shift.stabilityIndex > $1.shift.stabilityIndex }.compactMap { pair, shift in
                let name = pair.now.name
                guard shift.stabilityIndex >= threshold(DataChange.warnPSI, name) else { return nil }
                return symptom(
                    nil, Verdict(fails: shift.stabilityIndex >= threshold(DataChange.failPSI, name), warns: true),
                    "'\(name)' has shifted\(place([pair.split.now.name])): \(shift.largestChange) (PSI "
                        + "\(Wording.decimal(shift.stabilityIndex)))",
                    column: name, in: [pair.split.now.name], size: .init(shift.stabilityIndex, unit: "PSI"))
            }
    }

    /// A check that `--checks` leaves out is not lost.
    private var lostChecks: [Symptom] {
        let lost = earlier.checks.filter { before in
            before.verdict > .skipped && report[check: before.id].map { $0.verdict == .skipped } ?? report.ranAllChecks
                && Measures.knownCheckIDs.contains(before.id) && !ReadingCheck.ids.contains(before.id)
                && !Growth(novelty: novelty(in: [])).runsByChance(before.id)
        }.map { (id: $0.id, reason: report[check: $0.id]?.summary ?? "the settings have no such rule") }
        return lost.indices.filter { index in lost.firstIndex { $0.reason == lost[index].reason } == index }.map {
            index in
            let ids = lost.filter { $0.reason == lost[index].reason }.map(\.id)
            var symptom = symptom(
                "skipped", .warn,
                "\(ids.joined(separator: ", ")) no longer \(ids.count == 1 ? "runs" : "run"): \(lost[index].reason)",
                in: [])
            symptom.findings = ids.map { Finding(verdict: .warn, kind: $0, size: .whole, requiresKind: true) }
            return symptom
        }
    }

    private func symptom(
        _ kind: String?, _ verdict: Verdict, _ summary: String, column: String? = nil, in splits: [String],
        size: Finding.Size = .whole
    ) -> Symptom {
        Symptom(
            kind: kind ?? "shift", verdict: verdict, summary: summary, advice: "", columns: column.map { [$0] } ?? [],
            findings: [
                Finding(
                    verdict: verdict, column: column, splits: splits, kind: kind, size: size, requiresKind: kind != nil)
            ])
    }

    /// Names the splits, unless they are all.
    private func place(_ names: [String]) -> String {
        names.count == report.inputs.count ? "" : " in " + names.joined(separator: " and ")
    }

    private func threshold(_ threshold: Threshold, _ column: String? = nil) -> Double {
        threshold.value(in: report.thresholds, column: column)
    }

    private static func significant<Test>(_ tests: [Test], p: (Test) -> Double) -> [Test] {
        zip(tests, BenjaminiHochberg.adjusted(tests.map(p))).filter { $1 < significance }.map(\.0)
    }
}
