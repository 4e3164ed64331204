internal import QuorumCore
internal import TableIO

/// Enough of a file's first rows to tell which labels it uses, and how many answers an item has.
struct TableStart {
    private static let maxRows = 20_000
    /// Each is about a megabyte of the file.
    private static let maxBatches = 32

    let table: Table
    /// Whether these are all of its rows.
    private(set) var isWhole = false

    init(whole table: Table) {
        self.table = table
        isWhole = true
    }

    init(_ batches: TableBatches, path: String) throws {
        guard let first = try batches.next() else { throw ImportError("empty", path, "there are no rows to import") }
        var (tables, rows) = ([first], first.rowCount)
        // The import will report a fault in a later batch, with its row.
        while rows < Self.maxRows, tables.count < Self.maxBatches,
            case .success(let next) = Result(catching: { try batches.next() })
        {
            guard let next else {
                isWhole = true
                break
            }
            tables.append(next)
            rows += next.rowCount
        }
        var table = Table.joined(tables)
        table.classLabels = first.classLabels
        self.table = table
    }
}
