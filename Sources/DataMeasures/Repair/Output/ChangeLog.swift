internal import DatasetReader
internal import TableIO

/// The table in `changes.csv`: the rows that cleaning drops or moves, followed by the lines that were never rows.
enum ChangeLog {
    /// Titles and units stay with the header, and empty rows hold nothing.
    private static let listedReasons: Set<SkippedLines.Reason> = [.footnote, .totals, .repeatedHeader]

    static func table(of plan: CleanPlan, _ input: Dataset) -> Table {
        let lines = linesLeftOut(input)
        func column(_ name: String, _ cell: (CleanPlan.Change) -> String?) -> Column {
            let cells = plan.changes.map(cell) + lines.map { $0[name] }
            return Column(
                name: name, storage: .utf8(UTF8Column(cells.map { $0 ?? "" })), validity: cells.map { $0 != nil })
        }
        let splits = input.splits
        var columns = [
            column("split") { splits[$0.split].name },
            column("row") { "\(splits[$0.split].fileRow($0.row))" },
            column("change") { $0.to == nil ? "dropped" : "moved" },
            column("to") { $0.to.map { plan.splits[$0] } },
            column("reason") { $0.explanation },
            column("kept_split") { $0.kept.map { splits[$0.split].name } },
            column("kept_row") { $0.kept.map { "\(splits[$0.split].fileRow($0.row))" } },
        ]
        if splits.contains(where: { $0.files.count > 1 }) {
            columns.append(column("file") { splits[$0.split].file($0.row) })
            columns.append(column("kept_file") { change in change.kept.flatMap { splits[$0.split].file($0.row) } })
        }
        return Table(columns: columns)
    }

    /// The cells of each such line, by column.
    private static func linesLeftOut(_ input: Dataset) -> [[String: String]] {
        var seen: Set<String> = []
        var lines: [[String: String]] = []
        for split in input.splits {
            for file in split.files where seen.insert(file.path).inserted {
                for skipped in file.records?.lines.skipped ?? [] where listedReasons.contains(skipped.reason) {
                    for number in skipped.lines {
                        let reason = "line \(number) was read as a \(skipped.reason.noun)"
                        lines.append(["split": split.name, "change": "dropped", "reason": reason, "file": file.path])
                    }
                }
            }
        }
        return lines
    }
}
