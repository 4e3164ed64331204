internal import CoreAlgorithms
internal import GRDBSQLite
internal import TableIO

/// Shows columns to SQLite as a virtual table with the columns `c0, c1, …`, so that one statement can read all of their rows.
struct CellTable {
    /// One column, borrowed while the table is read.
    struct Source {
        let cells: TypedCells
        /// Whether its integers are reals, so that `/` does not round.
        let areReals: Bool
        /// Whether numbers, booleans and times are shown as their text too.
        let isText: Bool
        let texts: CellBytes
        /// Binary cells, and times in ISO 8601, whatever their form in the file.
        let normalised: CellBytes
    }

    /// What SQLite gets for a cell.
    private enum Value: BitwiseCopyable {
        case null
        case integer(Int64)
        case real(Double)
        case text, time, blob
    }

    private static let blockLength = 512

    /// SQLite's part. It comes first, so that its address is that of the table.
    private var base = sqlite3_vtab()
    private let width: Int
    private var sources: [Source] = []
    /// The cells of the current block of rows, one column after the other.
    private var block: [Value] = []
    private var rowCount = 0
    private var limit = WorkLimit()
    /// The row that is being read. A statement that is run again continues from here.
    private(set) var row = 0
    /// Whether the table has ended early, because the statement took too long.
    private(set) var exceedsLimit = false

    private init(width: Int) { self.width = width }

    /// The table lives as long as the database.
    static func create(_ name: String, width: Int, in database: OpaquePointer?) -> UnsafeMutablePointer<CellTable> {
        let table = UnsafeMutablePointer<CellTable>.allocate(capacity: 1)
        table.initialize(to: CellTable(width: width))
        sqlite3_create_module_v2(database, name, module, table) {
            $0!.assumingMemoryBound(to: CellTable.self).deinitialize(count: 1).deallocate()
        }
        return table
    }

    /// - Precondition: No row has been read.
    mutating func show(_ sources: [Source]) {
        self.sources = sources
        rowCount = sources[0].cells.count
        readBlock()
    }

    mutating func advance() {
        var bytes = 0
        for column in 0..<width { bytes += self.bytes(in: column)?.count ?? 0 }
        if limit.isExceeded(after: bytes) { exceedsLimit = true }
        row += 1
        if row % Self.blockLength == 0 { readBlock() }
    }

    var isAtEnd: Bool { exceedsLimit || row >= rowCount }

    private mutating func readBlock() {
        block = []
        for source in sources {
            block += [Value].tabulating(Self.blockLength) { [first = row, cells = source.cells] offset in
                let row = first + offset
                return switch row < cells.count ? cells.kinds[row] : .null {
                case .null, .marker, .placeholder: .null
                case .binary: .blob
                case _ where source.isText: .text
                case .real: .real(cells.number(row).withoutSinglePrecisionError)
                case .integer where source.areReals: .real(cells.number(row))
                case .integer, .boolean: .integer(cells.integer(row))
                case .text: .text
                case .date, .timestamp: .time
                }
            }
        }
    }

    @inline(__always)
    private subscript(column: Int) -> Value { block[column * Self.blockLength + row % Self.blockLength] }

    @inline(__always)
    private func bytes(in column: Int) -> UnsafeRawBufferPointer? {
        switch self[column] {
        case .text: sources[column].texts[row]
        case .time, .blob: sources[column].normalised[row]
        case .null, .integer, .real: nil
        }
    }

    @inline(__always)
    private func supply(_ column: Int, to context: OpaquePointer?) {
        switch self[column] {
        case .null: sqlite3_result_null(context)
        case .real(let value): sqlite3_result_double(context, value)
        case .integer(let value): sqlite3_result_int64(context, value)
        case .text, .time:
            let text = bytes(in: column)!.assumingMemoryBound(to: CChar.self)
            sqlite3_result_text64(context, text.baseAddress, UInt64(text.count), nil, UInt8(SQLITE_UTF8))
        case .blob:
            let blob = bytes(in: column)!
            sqlite3_result_blob64(context, blob.baseAddress, UInt64(blob.count), nil)
        }
    }

    @inline(__always)
    private static func of(_ cursor: UnsafeMutablePointer<sqlite3_vtab_cursor>?) -> UnsafeMutablePointer<CellTable> {
        UnsafeMutableRawPointer(cursor!.pointee.pVtab).assumingMemoryBound(to: CellTable.self)
    }

    /// An eponymous, read-only table without indexes: https://sqlite.org/vtab.html
    private nonisolated(unsafe) static let module: UnsafePointer<sqlite3_module> = {
        var module = sqlite3_module()
        module.xConnect = { database, table, _, _, connected, _ in
            connected!.pointee = table!.assumingMemoryBound(to: sqlite3_vtab.self)
            let columns = (0..<table!.assumingMemoryBound(to: CellTable.self).pointee.width).map { "c\($0)" }
            return sqlite3_declare_vtab(database, "CREATE TABLE cells (\(columns.joined(separator: ", ")))")
        }
        module.xDisconnect = { _ in SQLITE_OK }
        module.xBestIndex = { _, _ in SQLITE_OK }
        module.xOpen = { _, cursor in
            cursor!.pointee = .allocate(capacity: 1)
            return SQLITE_OK
        }
        module.xClose = { cursor in
            cursor!.deallocate()
            return SQLITE_OK
        }
        module.xFilter = { _, _, _, _, _ in SQLITE_OK }
        module.xNext = { cursor in
            CellTable.of(cursor).pointee.advance()
            return SQLITE_OK
        }
        module.xEof = { CellTable.of($0).pointee.isAtEnd ? 1 : 0 }
        module.xColumn = { cursor, context, column in
            CellTable.of(cursor).pointee.supply(Int(column), to: context)
            return SQLITE_OK
        }
        module.xRowid = { cursor, id in
            id!.pointee = Int64(CellTable.of(cursor).pointee.row)
            return SQLITE_OK
        }
        let stored = UnsafeMutablePointer<sqlite3_module>.allocate(capacity: 1)
        stored.initialize(to: module)
        return UnsafePointer(stored)
    }()
}
