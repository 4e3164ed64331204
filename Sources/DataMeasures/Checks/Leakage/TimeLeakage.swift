internal import DatasetReader
internal import TableIO

/// `leakage.time`: finds training rows that are later than the earliest row of another split.
///
/// A forecasting model must not train on the future. Times are ISO 8601 (`TimeParser`) or numbers. Random splits mix
/// times by design, so the check fails only if the user specified the time column, and warns otherwise.
struct TimeLeakage: InMemoryCheck {
    let id = "leakage.time"
    let title = "Temporal leakage"

    private static let timeColumnNames: Set<String> = [
        "time", "timestamp", "date", "datetime", "created_at", "created", "published", "published_at", "updated_at",
    ]

    /// A Unix time in 1973. In a column detected by name, smaller numbers are durations, such as days until an event.
    private static let minTimestamp = 1e8

    private struct Overlap {
        let column: String
        let other: Int
        let laterRows: [Int]
        /// The earliest time in the other split, as written in the data.
        let first: String

        var rows: Int { laterRows.count }
    }

    func measure(_ data: MeasuredData) -> Finding {
        guard data.splits.count > 1 else { return .missingInput(.splits) }
        let train = data.trainingSplit
        let specified = data.roles.time?.column
        let names = data.splits[train].columnNames.filter { name in
            specified.map { $0 == name } ?? Self.timeColumnNames.contains(name.lowercased()) && data.hasColumn(name)
        }
        var overlaps: [Overlap] = []
        for name in names {
            for other in data.splits.indices where other != train {
                let found = Self.overlap(data, name, train, other, isSpecified: specified != nil)
                if let found { overlaps.append(found) }
            }
        }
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
                rows: { overlaps.flatMap { flaggedRows($0, data) } }))
    }

    private func flaggedRows(_ overlap: Overlap, _ data: MeasuredData) -> [FlaggedRow] {
        let reason = FlaggedRow.Reason("later", column: overlap.column, otherSplit: data.splits[overlap.other].name)
        let train = data.trainingSplit
        return overlap.laterRows.map { FlaggedRow(split: train, row: $0, reason: reason) }
    }

    /// Finds the training rows after the start of the split `other`, or returns `nil` if there are no comparable times.
    private static func overlap(
        _ data: MeasuredData, _ name: String, _ train: Int, _ other: Int, isSpecified: Bool
    ) -> Overlap? {
        let (trainColumn, otherColumn) = (data.splits[train].table[name]!, data.splits[other].table[name]!)
        let (times, otherTimes): ([Double], [Double])
        switch (ColumnTimes(trainColumn), ColumnTimes(otherColumn)) {
        case (.numbers(let a), .numbers(let b)):
            // The negated comparison lets missing values (NaN) through.
            guard isSpecified || b.allSatisfy({ !($0 < minTimestamp) }) else { return nil }
            (times, otherTimes) = (a, b)
        case (.dateTimes(let a), .dateTimes(let b)): (times, otherTimes) = (a, b)
        default: return nil
        }
        guard
            let first = otherTimes.indices.filter({ !otherTimes[$0].isNaN }).min(by: { otherTimes[$0] < otherTimes[$1] }
            )
        else { return nil }
        return Overlap(
            column: name, other: other, laterRows: times.indices.filter { times[$0] > otherTimes[first] },
            first: otherColumn.text(first) ?? "")
    }

    private func table(_ data: MeasuredData) -> FindingTable<Overlap> {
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
