internal import DatasetReader
internal import Glibc
internal import MapReduce
internal import TableIO

/// `integrity.series`: finds stretches in which a time series stands still, as a stuck sensor or a filled gap does.
///
/// A split is a series if its times are nearly all distinct. A stretch counts if the column changes at most other
/// steps, so that chance cannot explain it. Zero, and a value that the series returns to, are a rest and not a fault.
///
/// If the times are evenly spaced, it also finds long gaps, and times that occur twice.
struct StuckSeries: Check {
    let id = "integrity.series"
    let title = "Stuck values and gaps"
    let approach = CheckApproach.search
    let traits: Set<CheckTrait> = []
    let advice = "If the values were not measured, treat them as missing. Merge rows with the same time."

    private static let maxRows = 100_000
    private static let maxColumns = 30
    private static let minSteps = 10
    /// A value with this many stretches is a rest, such as a set point.
    private static let minRests = 3
    /// The probability of any such stretch by chance must be below this.
    private static let maxChance = 1e-6

    private struct Stretch {
        let split: Int
        let column: String
        let value: Double
        let ordinals: [Int]
    }

    /// For each row: its ordinal, its time and its values.
    private struct Readings: Mergeable {
        var numbers = Packed<Double>()

        mutating func merge(_ other: Readings) { numbers.elements += other.numbers.elements }
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        guard let time = data.timeColumns.first else { return .missingInput(.times) }
        let splits = data.splits.indices
        let columns = try splits.mapTogether { split in
            try data.splits[split].columnNames.filter { $0 != time && data.isFeature($0) }
                .mapTogether { try data.areNumbers($0, in: split) ? $0 : nil }.compactMap { $0 }.prefix(Self.maxColumns)
        }
        let readings = try data.parts.reduce("\(id).readings") { part in
            splits.map { Self.readings(part.splits[$0], time: time, columns: columns[$0]) }
        }.get()
        let series = splits.map { Self.series(readings[$0], width: 2 + columns[$0].count) }
        guard series.contains(where: { !$0.isEmpty }) else {
            return .skipped("no split has numbers with one row for each time in '\(time)'")
        }
        let found = splits.filter { !series[$0].isEmpty }.flatMap { split in
            zip(columns[split], series[split].dropFirst(2)).flatMap { column, values in
                Self.stuckRanges(values).map { range in
                    Stretch(
                        split: split, column: column, value: values[range.lowerBound],
                        ordinals: series[split][0][range].map { Int($0) })
                }
            }
        }.sorted { $0.ordinals.count > $1.ordinals.count }
        let shown = found.prefix(data.settings.exampleLimit)
        let starts = shown.map { RowAddress(table: $0.split, ordinal: $0.ordinals[0]) }
        let described = try data.describe("\(id).examples", starts)
        let table = table(data)
        let irregular = splits.filter { !series[$0].isEmpty }.compactMap { split in
            IrregularTimes(series[split][1]).map { (split: split, times: $0) }
        }
        let phrases = irregular.map { "'\(time)' in \(data.splits[$0.split].name) \($0.times.phrase)" }
        let advice = [
            found.isEmpty
                ? nil : "Find out whether a sensor was stuck or a gap was filled. If so, mark these values as missing.",
            irregular.isEmpty
                ? nil
                : "Lags and windows assume one row for each step of '\(time)', so fill or mark the gaps, and merge repeated times.",
        ]
        let irregularities: [ReportValue] = irregular.map {
            [
                "split": .text(data.splits[$0].name), "longest_gap": .integer($1.longestGap),
                "repeated": .integer($1.repeated),
            ]
        }
        let byColumn = Dictionary(grouping: found) { run -> [String] in [String(run.split), run.column] }
        let stuckFindings: [Finding] = byColumn.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map { _, all in
            data.finding(
                .warn, rows: all.reduce(0) { $0 + $1.ordinals.count }, in: [all[0].split], column: all[0].column)
        }
        let findings =
            stuckFindings
            + irregular.flatMap { split, times -> [Finding] in
                [("gap", times.longestGap), ("repeated", times.repeated)].filter { $1 > 0 }.map {
                    data.finding(.warn, rows: $1, in: [split], column: time, kind: $0)
                }
            }
        return .measured(
            Measurement(
                verdict: found.isEmpty && irregular.isEmpty ? .pass : .warn,
                summary: ((found.isEmpty && !irregular.isEmpty ? [] : [summary(found, data)]) + phrases).joined(
                    separator: "; "),
                advice: advice.compactMap { $0 }.joined(separator: " "),
                values: ["time": .text(time), "stretches": table.values(found), "irregular": .list(irregularities)],
                examples: zip(shown, starts).map { stretch, start in
                    ReportValue(
                        described[start]!.example,
                        adding: ["column": .text(stretch.column), "steps": .integer(stretch.ordinals.count)])
                },
                figures: found.isEmpty ? [] : [table.figure("Stretches with one value", shown)],
                rows: try data.flaggedRows { _ in found.flatMap(Self.flaggedRows) },
                findings: findings))
    }

    private static func readings(_ split: Dataset.Split, time: String, columns: ArraySlice<String>) -> Readings {
        let rows = (0..<split.rowCount).filter { split.ordinal($0) < maxRows }
        var readings = Readings()
        guard !columns.isEmpty else { return readings }
        switch ColumnTimes(split.table[time]!.rows(rows)) {
        case .broken: break
        case .numbers(let times), .dateTimes(let times):
            let values = columns.map { split.table[$0]!.rows(rows).asNumbers() }
            for (index, row) in rows.enumerated() where !times[index].isNaN {
                readings.numbers.elements += [Double(split.ordinal(row)), times[index]]
                for column in values { readings.numbers.elements.append(column?[index] ?? .nan) }
            }
        }
        return readings
    }

    /// The ordinals, the times and each column in the order of time; nothing if the rows are not a series.
    private static func series(_ readings: Readings, width: Int) -> [[Double]] {
        let numbers = readings.numbers.elements
        let starts = stride(from: 0, to: numbers.count, by: width).sorted {
            (numbers[$0 + 1], numbers[$0]) < (numbers[$1 + 1], numbers[$1])
        }
        let repeats = zip(starts, starts.dropFirst()).count { numbers[$0 + 1] == numbers[$1 + 1] }
        guard repeats * 10 < starts.count else { return [] }
        return (0..<width).map { field in starts.map { numbers[$0 + field] } }
    }

    private static func stuckRanges(_ values: [Double]) -> [Range<Int>] {
        let changes = values.indices.filter { $0 == 0 || values[$0] != values[$0 - 1] }
        let runs = zip(changes, changes.dropFirst() + [values.count]).map { $0..<$1 }
            .filter { !values[$0.lowerBound].isNaN }
        let long = runs.filter { $0.count >= minSteps }
        // The chance of repeating a value, estimated from the other runs.
        let steps = runs.reduce(0) { $0 + ($1.count < minSteps ? $1.count : 0) }
        let stay = Double(steps - (runs.count - long.count) + 1) / Double(steps + 2)
        guard stay < 0.5, runs.count > 2 * long.count else { return [] }
        let rests = Dictionary(long.map { (values[$0.lowerBound], 1) }, uniquingKeysWith: +)
        return long.filter { run in
            let value = values[run.lowerBound]
            return value != 0 && rests[value]! < minRests
                && Double(runs.count) * pow(stay, Double(run.count - 1)) < maxChance
        }
    }

    private static func flaggedRows(_ stretch: Stretch) -> [FlaggedRow] {
        let reason = FlaggedRow.Reason(ExampleFault.standsStill.rawValue, column: stretch.column)
        return stretch.ordinals.dropFirst().map { FlaggedRow(split: stretch.split, row: $0, reason: reason) }
    }

    private func summary(_ found: [Stretch], _ data: PartitionedData) -> String {
        guard let longest = found.first else { return "no column stands still for longer than chance explains" }
        return "'\(longest.column)' keeps one value for \(Wording.count(longest.ordinals.count, "row")) of "
            + data.splits[longest.split].name
            + (found.count > 1 ? "; \(Wording.count(found.count - 1)) more like it" : "")
    }

    private func table(_ data: PartitionedData) -> FindingTable<Stretch> {
        [
            .text("split", heading: "Split") { data.splits[$0.split].name },
            .text("column", heading: "Column") { $0.column },
            .number("value", heading: "Value") { $0.value },
            .count("rows", heading: "Rows") { $0.ordinals.count },
        ]
    }
}

/// The faults of times that are otherwise evenly spaced.
private struct IrregularTimes {
    private static let minTimes = 100
    private static let minGap = 10.0

    /// The number of missing steps in the longest gap, or 0 unless it stands out from nights and weekends.
    let longestGap: Int
    /// The number of rows with the time of an earlier row.
    let repeated: Int

    /// - Parameter times: In ascending order.
    init?(_ times: [Double]) {
        let all = zip(times, times.dropFirst()).map { $1 - $0 }
        let steps = all.filter { $0 > 0 }.sorted()
        guard steps.count >= Self.minTimes else { return nil }
        let usual = steps[steps.count / 2]
        // Months differ in length.
        guard 4 * steps.count(where: { abs($0 - usual) <= 0.11 * usual }) >= 3 * steps.count else { return nil }
        let standsOut = steps[steps.count - 1] >= max(Self.minGap * usual, 3 * steps[steps.count - 4])
        longestGap = standsOut ? Int(min(1e15, (steps[steps.count - 1] / usual).rounded())) - 1 : 0
        repeated = all.count - steps.count
        if longestGap == 0, repeated == 0 { return nil }
    }

    var phrase: String {
        [
            longestGap > 0 ? "lacks \(Wording.count(longestGap, "step")) in a row" : nil,
            repeated > 0 ? "repeats a time in \(Wording.count(repeated, "row"))" : nil,
        ].compactMap { $0 }.joined(separator: " and ")
    }
}
