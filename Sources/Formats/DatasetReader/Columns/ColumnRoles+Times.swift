internal import MapReduce
internal import QuorumCore
internal import TableIO

extension ColumnRoles {
    /// A cell that is not a time.
    private struct BadTime: Comparable, Codable {
        let ordinal: Int
        let path: String
        let row: Int
        let text: String

        init(_ row: Int, of column: Column, in split: Dataset.Split) {
            (ordinal, self.row) = (split.ordinal(row), split.fileRow(row))
            path = split.file(row) ?? split.displayPath
            text = String((column.text(row) ?? "").prefix(40))
        }

        static func < (a: BadTime, b: BadTime) -> Bool { a.ordinal < b.ordinal }
    }

    /// Checks the time column of every split, if the user specified one.
    func checkTimes(in tables: PartitionedTables) throws {
        guard let time, time.choice == .given else { return }
        let areNumbers = tables.areNumbers(time.column)
        let firstBad = tables.summary("bad_times") { part in
            part.prefix(tables.splits.count).map { split -> Smallest<BadTime> in
                guard let column = split.table[time.column], column.count > 0,
                    case .broken(let row) = ColumnTimes(dateTimes: column)
                else { return Smallest(limit: 1) }
                return Smallest([BadTime(row, of: column, in: split)], limit: 1)
            }
        }
        for (split, areNumbers) in try areNumbers.get().enumerated() where !areNumbers {
            guard let bad = try firstBad.get()[split].sorted.first else { continue }
            throw DatasetError(
                "bad_time", bad.path,
                "row \(bad.row): '\(bad.text)' in column '\(time.column)' is not a time; write times as 2024-05-31, "
                    + "2024-05-31T10:00:00 or 2024-05-31 10:00:00+02:00, or as numbers")
        }
    }
}
