internal import DatasetReader
internal import MapReduce
internal import TableIO

/// A column of one split that may hold personal data: text, long numbers or numbers with a leading plus.
struct ScannedColumn {
    let split: Int
    let name: String
    let isNumeric: Bool

    /// What the cells of a column may hold. A column has the highest kind that any part finds.
    private enum Kind: Int, Mergeable {
        case other, numbers, text

        /// The length of the shortest card number.
        private static let minDigits = 13

        init(_ column: Column) {
            switch column.storage {
            case .utf8 where column.isText: self = .text
            case .utf8(let text):
                let isCandidate = text.withCells { cells in
                    (0..<text.count).contains { row in
                        let cell = cells[row]
                        return cell.count >= Self.minDigits || cell.first == UInt8(ascii: "+")
                    }
                }
                self = isCandidate ? .numbers : .other
            case .int64(let values): self = values.contains { $0 >= 1_000_000_000_000 } ? .numbers : .other
            case .binary, .float64, .bool: self = .other
            }
        }

        mutating func merge(_ other: Kind) { if other.rawValue > rawValue { self = other } }
    }

    /// The columns to scan, by split and then in the order of the table.
    static func all(in data: PartitionedData) throws -> [ScannedColumn] {
        let kinds = try data.parts.reduce("privacy.pii.columns") { part in
            part.splits.map { $0.table.columns.map { Kind($0) } }
        }.get()
        return data.splits.indices.flatMap { split in
            zip(data.splits[split].columnNames, kinds[split]).filter { $0.1 != .other }.map {
                ScannedColumn(split: split, name: $0.0, isNumeric: $0.1 == .numbers)
            }
        }
    }

    /// The column's values in a part, and the index of this split among their tables.
    func codes(in part: MeasuredData) -> (codes: ValueCodes, table: Int) {
        part.hasColumn(name) ? (part.valueCodes(name), split) : (ValueCodes([part.splits[split].table[name]!]), 0)
    }

    /// Whether any value starts with a minus sign, in this split or in all splits if they all have the column.
    func hasNegative(in data: PartitionedData) throws -> Bool {
        try data.parts.reduce("privacy.pii.negative.\(split).\(name)") { part -> Int in
            let values = codes(in: part).codes
            let isFound = (0..<Int32(values.count)).contains { values.withValue($0) { $0.first == UInt8(ascii: "-") } }
            return isFound ? 1 : 0
        }.get() > 0
    }
}
