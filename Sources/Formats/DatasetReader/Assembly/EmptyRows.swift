internal import MapReduce
package import TableIO

/// The rows without any value, which spreadsheets leave below a table and between its blocks.
///
/// Left in, they would form a split of their own, match one another, and make identifiers look repeated.
struct EmptyRows: Codable {
    /// The ordinals of each table's empty rows, in ascending order.
    let ordinals: [Packed<Int>]

    var counts: [Int] { ordinals.map(\.elements.count) }

    /// - Throws: if a table has no other rows.
    init(in tables: PartitionedTables) throws {
        ordinals = try tables.summary("empty_rows") { part in
            part.map { split in Ordinals(all: Packed(split.emptyRows.map(split.ordinal))) }
        }.get().map { Packed($0.all.elements.sorted()) }
        if let index = counts.indices.first(where: { counts[$0] > 0 && counts[$0] == tables.rowCounts[$0] }) {
            throw DatasetError.noRows(in: tables.shapes[index].displayPath)
        }
    }

    func notes(on tables: [Dataset.Split], areLeftOut: Bool) -> [String] {
        zip(tables, counts).filter { $1 > 0 }.map { table, count in
            let rows = count == 1 ? "1 empty row was" : "\(count) empty rows were"
            return "\(table.displayPath): \(rows) " + (areLeftOut ? "left out" : "counted; delete what is not data")
        }
    }

    /// Removes the rows from whole tables, or from one part of them. The others keep their numbers in their files.
    func removed(from tables: [Dataset.Split]) -> [Dataset.Split] {
        zip(tables, ordinals.map(\.elements)).map { split, empty in
            guard !empty.isEmpty else { return split }
            var kept: [Int] = []
            var renumbered: [Int] = []
            var earlier = 0
            for row in 0..<split.rowCount {
                let ordinal = split.ordinal(row)
                while earlier < empty.count, empty[earlier] < ordinal { earlier += 1 }
                guard earlier == empty.count || empty[earlier] != ordinal else { continue }
                kept.append(row)
                renumbered.append(ordinal - earlier)
            }
            var rest = split.taking(kept, name: split.name)
            rest.origins?.ordinals = renumbered
            return rest
        }
    }

    private struct Ordinals: Mergeable {
        var all: Packed<Int>

        mutating func merge(_ other: Ordinals) { all.elements += other.all.elements }
    }
}

extension Dataset.Split {
    /// The rows that hold neither a value nor a recording. In a single column, an empty cell is a missing value.
    fileprivate var emptyRows: [Int] {
        guard table.columns.count > 1, table.columns.allSatisfy({ $0.isUTF8 || !$0.validity.isEmpty }) else {
            return []
        }
        let first = table.columns[0]
        let candidates =
            first.isUTF8
            ? first.asText().withCells { cells in
                (0..<rowCount).filter { first.isNull($0) || cells[$0].first ?? 0x20 == 0x20 }
            } : (0..<rowCount).filter(first.isNull)
        return candidates.filter { table.isEmpty(row: $0) && recordings?[$0] == nil }
    }
}

extension Table {
    /// Whether every cell of a row is null, or text without any character but spaces.
    package func isEmpty(row: Int) -> Bool {
        columns.allSatisfy { column in
            guard case .utf8(let text) = column.storage else { return column.isNull(row) }
            return column.isNull(row) || text.cell(row).allSatisfy { $0 == UInt8(ascii: " ") }
        }
    }
}
