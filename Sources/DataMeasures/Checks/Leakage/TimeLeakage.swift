internal import DatasetReader
internal import MapReduce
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

        var first: String { start.text }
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
        let worst = relevant.max { $0.rows < $1.rows }
        let advice =
            worst.flatMap { designs[split: $0.other] }?.kind.isByTime == true
            ? "Drop the later rows from training, or move them to the other split."
            : "If the model will predict the future, split by '\(worst?.column ?? "")': train on earlier rows, test on later ones."
        let table = table(data)
        let findings = relevant.filter { $0.rows > 0 }.map {
            data.finding(
                specified != nil ? .fail : .warn, rows: $0.rows, in: [data.trainingSplit, $0.other], column: $0.column)
        }
        return .measured(
            Measurement(
                verdict: worst?.rows ?? 0 == 0 ? .pass : specified != nil ? .fail : .warn,
                summary: worst.map { summary($0, data) } ?? "each group's training rows precede its other rows",
                advice: advice,
                values: ["columns": table.values(overlaps)],
                figures: [table.figure("Training rows later than the start of another split", overlaps)],
                extent: data.splitPairs.map { pair in
                    relevant.filter { pair == (data.trainingSplit, $0.other) }.map(\.rows).max() ?? 0
                }, possibleCauses: ["leakage.exact_overlap", "leakage.neighbours"], isRepairable: specified != nil,
                rows: try data.flaggedRows { whole in relevant.flatMap { flaggedRows($0, whole) } },
                findings: findings))
    }

    private func otherTimeColumns(_ data: PartitionedData) throws -> [String] {
        let followed = try data.splitDesigns().compactMap {
            if case .byTime(let column, _) = $0.kind { column } else { nil }
        }
        return Set(followed + (try data.relatedRows()?.times ?? [])).subtracting(data.timeColumns).sorted()
    }

    private func summary(_ worst: Overlap, _ data: PartitionedData) -> String {
        guard worst.rows > 0 else { return "training ends before the other splits begin" }
        let train = data.splits[data.trainingSplit]
        return
            "\(Wording.count(worst.rows)) of \(Wording.count(train.rowCount)) \(train.name) rows are after the start "
            + "of \(data.splits[worst.other].name) ('\(worst.column)' \(worst.first))"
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
        let later = try training.reduce("\(id).later.\(name)") { cells in
            starts.map { _, start in cells[start.format]!.count { $0 > start.time } }
        }.get()
        return zip(starts, later).map { Overlap(column: name, other: $0.other, start: $0.start, rows: $1) }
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
