internal import CArrow
internal import QuorumCore

/// A Parquet or Arrow IPC file, read a batch at a time by the Arrow library.
struct BatchReader: ~Copyable {
    private let path: String
    private let handle: OpaquePointer
    private let classLabels: ClassLabels?
    /// Rows read so far.
    private var rowsRead = 0
    /// Caps preallocation, since a corrupt file can claim any row count.
    private static let maxExpectedCells = 1 << 26

    init(_ path: String, isParquet: Bool, vectorColumn: String? = nil) throws(TableError) {
        let handle = try Self.open(path, isParquet: isParquet)
        if let vectorColumn { quorum_batch_pack_floats(handle, vectorColumn) }
        self.handle = handle
        self.path = path
        classLabels = quorum_batch_features(handle).flatMap { ClassLabels(features: String(cString: $0)) }
    }

    private static func open(_ path: String, isParquet: Bool) throws(TableError) -> OpaquePointer {
        var handle: OpaquePointer?
        let message = isParquet ? quorum_parquet_open(path, &handle) : quorum_ipc_open(path, &handle)
        if message == nil, let handle { return handle }
        throw failure(takeMessage(message), path)
    }

    private static func failure(_ message: String, _ path: String, row: Int? = nil) -> TableError {
        guard message != QUORUM_OUT_OF_MEMORY else { return .outOfMemory(path) }
        let before = (row ?? 1) - 1
        return TableError(.malformed, path, before > 0 ? "after row \(before): \(message)" : "\(message)", row: row)
    }

    deinit { quorum_batch_reader_free(handle) }

    mutating func readAll() throws(TableError) -> Table {
        if let message = quorum_batch_keep_encodings(handle) { throw Self.failure(takeMessage(message), path) }
        var columns: [ColumnBuilder] = []
        let expected = Int(quorum_batch_row_count(handle))
        while try next(into: &columns, expectedRows: expected) {}
        return table(columns)
    }

    /// Returns the next batch, or nil at the end. The first call returns the columns even if there are no rows.
    mutating func next() throws(TableError) -> Table? {
        var columns: [ColumnBuilder] = []
        guard try next(into: &columns) else { return nil }
        return table(columns)
    }

    private func table(_ columns: [ColumnBuilder]) -> Table {
        let names = columns.filter(\.hasReplacedText).map { "'\($0.name)'" }.joined(separator: ", ")
        let message: Message = "bytes that are not UTF-8 were replaced by � in \(names)"
        let notes = names.isEmpty ? [] : [TableNote(.encoding, message)]
        var table = Table(columns: columns.map { $0.finish() }, notes: notes)
        table.classLabels = classLabels
        return table
    }

    /// Appends the next batch to `columns` and returns false at the end.
    ///
    /// If `columns` is empty, the builders are created with capacity for `expectedRows`.
    private mutating func next(
        into columns: inout [ColumnBuilder], expectedRows: Int = 0
    ) throws(TableError) -> Bool {
        var views: UnsafePointer<quorum_column>?
        var count = 0
        var rows: Int64 = 0
        if let message = quorum_batch_next(handle, &views, &count, &rows) {
            throw Self.failure(takeMessage(message), path, row: rowsRead + 1)
        }
        guard let views else { return false }
        let batch = UnsafeBufferPointer(start: views, count: count)
        if columns.isEmpty {
            let expected = min(expectedRows, Self.maxExpectedCells / max(1, count))
            columns = batch.map { ColumnBuilder($0, expectedRows: expected) }
        }
        for (index, column) in batch.enumerated() { columns[index].append(column, rows: Int(rows)) }
        rowsRead += Int(rows)
        return true
    }
}

/// Converts an error message from CArrow to a string and frees it.
func takeMessage(_ message: UnsafeMutablePointer<CChar>?) -> String {
    guard let message else { return "unknown failure" }
    defer { quorum_message_free(message) }
    return String(cString: message)
}
