internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// Enough of a file's first rows to tell which labels it uses, and how many answers an item has.
struct TableStart {
    private static let maxRows = 20_000
    /// Each is about a megabyte of the file.
    static let maxBatches = 32

    let table: Table
    /// Whether these are all of its rows.
    private(set) var isWhole = false

    init(whole table: Table) {
        self.table = table
        isWhole = true
    }

    /// Reads the chats, without the rows that have none.
    init(_ chats: ChatTables, path: String) throws {
        var tables: [Table] = []
        while let table = try chats.next() {
            let rows = (0..<table.rowCount).filter { !table.isEmpty(row: $0) }
            if !rows.isEmpty { tables.append(Table(columns: table.columns.map { $0.rows(rows) })) }
        }
        guard !tables.isEmpty else {
            let reasons = [Message("there are no rows to import")] + chats.omissions.lines
            throw ImportError("empty", path, reasons.joined(by: "; "))
        }
        table = Table.joined(tables)
        isWhole = !chats.isTruncated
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
