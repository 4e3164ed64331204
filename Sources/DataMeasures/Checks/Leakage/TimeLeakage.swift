internal import DatasetReader
internal import MapReduce
internal import TableIO

/// `leakage.time`: finds training rows that are later than the earliest row of another split.
///
/// A forecasting model must not train on the future. Times are ISO 8601 (`TimeParser`) or numbers. Random splits mix
/// times by design, so the check fails only if the user specified the time column, and warns otherwise.
struct TimeLeakage: Check {
    let id = "leakage.time"
    let title = "Temporal leakage"

    /// A Unix time in 1973. In a column detected by name, smaller numbers are durations, such as days until an event.
    private static let minTimestamp = 1e8

    private struct Overlap {
        let column: String
        let other: Int
        let start: SplitStart
        /// The number of training rows after the start of the other split.
        let rows: Int

        var first: String { start.text }
    }

    func measure(_ data: PartitionedData) throws -> Finding {
        guard data.splits.count > 1 else { return .missingInput(.splits) }
        let train = data.trainingSplit
        let specified = data.roles.time?.column
        let overlaps = try data.timeColumns.mapTogether {
            try self.overlaps($0, data, isSpecified: specified != nil)
        }.flatMap { $0 }
        guard !overlaps.isEmpty else { return .missingInput(.times) }
        let worst = overlaps.max { $0.rows < $1.rows }!
        let rows = data.splits[train].rowCount
        let table = table(data)
        return .measured(
            Measurement(
                verdict: worst.rows == 0 ? .pass : specified != nil ? .fail : .warn,
                summary: worst.rows == 0
                    ? "training ends before the other splits begin"
                    : "\(Wording.count(worst.rows)) of \(Wording.count(rows)) \(data.splits[train].name) rows are "
                        + "after the start of \(data.splits[worst.other].name) ('\(worst.column)' \(worst.first))",
                advice:
                    "If the model will predict the future, split by time: train on earlier rows, test on later ones.",
                values: ["columns": table.values(overlaps)],
                figures: [table.figure("Training rows later than the start of another split", overlaps)],
                rows: try data.flaggedRows { whole in overlaps.flatMap { flaggedRows($0, whole) } }))
    }

    private func flaggedRows(_ overlap: Overlap, _ data: MeasuredData) -> [FlaggedRow] {
        let reason = FlaggedRow.Reason("later", column: overlap.column, otherSplit: data.splits[overlap.other].name)
        let train = data.trainingSplit
        let times = TimeCells(data.splits[train].table[overlap.column]!)[overlap.start.format]!
        return times.indices.filter { times[$0] > overlap.start.time }
            .map { FlaggedRow(split: train, row: $0, reason: reason) }
    }

    /// Counts the training rows after the start of each other split that has comparable times.
    private func overlaps(_ name: String, _ data: PartitionedData, isSpecified: Bool) throws -> [Overlap] {
        let train = data.trainingSplit
        let training = data.parts.map { TimeCells($0.splits[train].table[name]!) }
        let summaries = try data.parts.zip(training).reduce("\(id).starts.\(name)") { part, training in
            part.splits.enumerated().map { index, split in
                TimeSummary(index == train ? training : TimeCells(split.table[name]!), of: split, column: name)
            }
        }.get()
        let starts = summaries.indices.compactMap { other -> (other: Int, start: SplitStart)? in
            guard other != train, let start = summaries[other].start, start.format == summaries[train].format,
                isSpecified || start.format == .dateTimes || start.time >= Self.minTimestamp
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
