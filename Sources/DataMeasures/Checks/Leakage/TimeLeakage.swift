internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import RowAnalysis
internal import TableIO

/// `leakage.time`: finds training rows that are later than the earliest row of another split.
///
/// A forecasting model must not train on the future. Times are ISO 8601 (`TimeParser`) or numbers. Random splits mix
/// times by design, so the check fails only if the user specified the time column, and warns otherwise. A column with
/// a less telling name than `date` counts only if a split mostly follows it, or if neighbours in its time are alike.
struct TimeLeakage: Check {
    let id = "leakage.time"
    let title = "Temporal leakage"
    let approach = CheckApproach.search
    let problemTitle = "Training on later rows than the test"
    let needs: [MissingInput] = [.splits]
    let traits: Set<CheckTrait> = []
    let advice = "Split by time: train on the earlier examples, and test on the later ones."

    private struct Overlap {
        let column: String
        let other: Int
        let start: SplitStart
        /// The number of training rows after the start of the other split.
        let rows: Int
        /// The first of those rows.
        let examples: [ReportValue]

        var first: String { start.text }
    }

    /// The training rows after the start of one other split.
    private struct LaterRows: Mergeable {
        struct Example: Comparable, Codable {
            let ordinal: Int
            let value: ReportValue

            static func < (a: Example, b: Example) -> Bool { a.ordinal < b.ordinal }
        }

        var count: Int
        var first: Smallest<Example>

        mutating func merge(_ other: LaterRows) {
            count += other.count
            first.merge(other.first)
        }
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        let specified = data.roles.time?.column
        func compare(_ columns: [String]) throws -> [Overlap] {
            try columns.mapTogether { try self.overlaps($0, data, isSpecified: specified != nil) }.flatMap { $0 }
        }
        let (named, found) = try together(
            { try compare(data.timeColumns) }, { specified == nil ? try compare(otherTimeColumns(data)) : [] })
        let overlaps = named + found
        let designs = try data.splitDesigns()
        guard !overlaps.isEmpty else { return .missingInput(.times) }
        // Other columns of times, such as the day of a signup, say nothing against a split that follows one of them.
        let relevant = overlaps.filter { overlap in
            guard specified == nil, case .byTime(let column, let group) = designs[split: overlap.other]?.kind else {
                return true
            }
            return overlap.column == column && group == nil
        }
        let findings = relevant.filter { $0.rows > 0 }.sorted { $0.rows > $1.rows }.map {
            data.finding(
                specified != nil ? .fail : .warn, rows: $0.rows, in: [data.trainingSplit, $0.other], column: $0.column,
                statement: statement($0, data), advice: specificAdvice($0, designs[split: $0.other])
            ).with(examples: $0.examples)
        }
        let uncompared = data.splits.indices.filter { split in
            split != data.trainingSplit && data.splits[split].rowCount > 0 && !overlaps.contains { $0.other == split }
        }
        let gaps = uncompared.map {
            SearchGap(subject: "training rows later than \(data.splits[$0].name)", cause: .noComparableValues)
        }
        let others = gaps.isEmpty ? "other splits" : "splits with comparable times"
        let table = table(data)
        return .measured(
            Measurement(
                findings: findings,
                overview: relevant.isEmpty
                    ? "each group's training rows precede its other rows"
                    : "training ends before the \(others) begin",
                values: ["columns": table.values(overlaps)],
                figures: [table.figure("Training rows later than the start of another split", overlaps)],
                extent: data.splitPairs.map { pair in
                    relevant.filter { pair == (data.trainingSplit, $0.other) }.map(\.rows).max() ?? 0
                }, possibleCauses: ["leakage.exact_overlap", "leakage.neighbours"], isRepairable: specified != nil,
                rows: try data.flaggedRows { whole in relevant.flatMap { flaggedRows($0, whole) } }, gaps: gaps))
    }

    private func otherTimeColumns(_ data: PartitionedData) throws -> [String] {
        let followed = try data.splitDesigns().compactMap {
            if case .byTime(let column, _) = $0.kind { column } else { nil }
        }
        return Set(followed + (try data.relatedRows()?.times ?? [])).subtracting(data.timeColumns).sorted()
    }

    private func statement(_ overlap: Overlap, _ data: PartitionedData) -> Message {
        let train = data.splits[data.trainingSplit]
        // A time is no personal data, though it can look like a telephone number.
        return "\(count: overlap.rows) of \(count: train.rowCount) \(train.name) rows are after the start of "
            + "\(data.splits[overlap.other].name) ('\(overlap.column)' \(overlap.first, as: .subject))"
    }

    private func specificAdvice(_ overlap: Overlap, _ design: SplitDesign?) -> Message {
        design?.kind.isByTime == true
            ? "Drop the later rows from training, or move them to the other split."
            : "If the model will predict the future, split by '\(overlap.column)': train on earlier rows, test on later ones."
    }

    private func flaggedRows(_ overlap: Overlap, _ data: MeasuredData) -> [FlaggedRow] {
        let reason = FlaggedRow.Reason("later", column: overlap.column, otherSplit: data.splits[overlap.other].name)
        let train = data.trainingSplit
        let times = TimeCells(data.splits[train].table.times(overlap.column))[overlap.start.format]!
        return times.indices.filter { times[$0] > overlap.start.time }
            .map { FlaggedRow(split: train, row: $0, reason: reason) }
    }

    /// Counts the training rows after the start of each other split that has comparable times.
    private func overlaps(_ name: String, _ data: PartitionedData, isSpecified: Bool) throws -> [Overlap] {
        let train = data.trainingSplit
        let training = data.parts.map { TimeCells($0.splits[train].table.times(name)) }
        let summaries = try data.parts.zip(training).reduce("\(id).starts.\(name)") { part, training in
            part.splits.enumerated().map { index, split in
                TimeSummary(index == train ? training : TimeCells(split.table.times(name)), of: split, column: name)
            }
        }.get()
        let starts = summaries.indices.compactMap { other -> (other: Int, start: SplitStart)? in
            guard other != train, let start = summaries[other].start, start.format == summaries[train].format,
                isSpecified || start.format == .dateTimes || TimeCells.isMoment(start.time, in: name)
            else { return nil }
            return (other, start)
        }
        guard !starts.isEmpty else { return [] }
        let limit = min(Finding.maxQuotedRows, data.settings.exampleLimit)
        let later = try data.parts.zip(training).reduce("\(id).later.\(name)") { part, cells in
            starts.map { _, start -> LaterRows in
                let times = cells[start.format]!
                let examples = times.indices.lazy.filter { times[$0] > start.time }.prefix(limit).map { row in
                    let time = part.splits[train].table.times(name).text(row).map(Excerpt.prefix)
                    return LaterRows.Example(
                        ordinal: part.splits[train].ordinal(row),
                        value: ReportValue(
                            part.example(split: train, row: row),
                            adding: ["column": .text(name), "value": ReportValue(time)]))
                }
                return LaterRows(count: times.count { $0 > start.time }, first: Smallest(examples, limit: limit))
            }
        }.get()
        return zip(starts, later).map {
            Overlap(
                column: name, other: $0.other, start: $0.start, rows: $1.count, examples: $1.first.sorted.map(\.value))
        }
    }

    private func table(_ data: PartitionedData) -> FindingTable<Overlap> {
        let train = data.splits[data.trainingSplit]
        return [
            .text("column", heading: "Column") { $0.column },
            .text("from") { _ in train.name },
            .text("in", heading: "Other split") { data.splits[$0.other].name },
            .count("groups") { _ in nil },
            .count("rows", heading: "Later training rows") { $0.rows },
            .text("first", heading: "Start of other split") { $0.first },
            .proportion("rows_interval", heading: "Share of training") { ($0.rows, of: train.rowCount) },
        ]
    }
}
