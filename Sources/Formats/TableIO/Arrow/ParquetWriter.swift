internal import CArrow
internal import DurableFiles
internal import Glibc
internal import QuorumCore

/// Writes a Parquet file atomically, batch by batch, buffering at most one row group.
///
/// Rows go to `PATH.partial`, which `close` syncs and renames to `PATH`. A writer that fails or is released without
/// being closed leaves no file behind.
public final class ParquetWriter {
    private let path: String
    private let fields: [ParquetField]
    private var handle: OpaquePointer?

    private var partial: String { path + ".partial" }

    /// - Parameters:
    ///   - metadata: key-value pairs for the file's footer.
    ///   - rowGroupBytes: the maximum size of a row group before encoding, which also bounds memory use.
    public init(
        path: String, schema: [ParquetField], metadata: [String: String], rowGroupBytes: Int = 32 << 20
    ) throws(TableError) {
        self.path = path
        fields = schema
        let names = schema.map { strdup($0.name)! }
        let pairs = metadata.sorted { $0.key < $1.key }.map { (strdup($0.key)!, strdup($0.value)!) }
        defer {
            for name in names { free(name) }
            for pair in pairs {
                free(pair.0)
                free(pair.1)
            }
        }
        let message = quorum_parquet_create(
            partial, zip(schema, names).map { quorum_field(name: $1, type: $0.type.code, compressed: $0.compressed) },
            schema.count, pairs.map { quorum_metadata(key: $0.0, value: $0.1) }, pairs.count, Int64(rowGroupBytes),
            &handle)
        if let message {
            let error = TableError.unwritable(path, takeMessage(message))
            unlink(partial)
            throw error
        }
    }

    deinit {
        if handle != nil { abandon() }
    }

    /// Appends a batch. Its columns are found by name.
    public func write(_ table: Table) throws(TableError) {
        guard let handle else { throw TableError.unwritable(path, "the file is closed", errno: 0) }
        var columns: [Column] = []
        for (name, type) in fields.flatMap(\.columns) {
            guard let column = table[name] else {
                throw TableError(.schema, path, "the batch has no column '\(name)'; add it")
            }
            guard column.storage.fieldType == type else {
                throw TableError(
                    .schema, path,
                    "column '\(name)' of the batch is \(column.storage.fieldType), not \(type); convert it")
            }
            columns.append(column)
        }
        let message = columns.withColumnViews { quorum_parquet_write(handle, $0, Int64(table.rowCount)) }
        if let message {
            defer { abandon() }
            throw TableError.unwritable(path, takeMessage(message))
        }
    }

    /// Writes the footer and moves the file to its final path.
    public func close() throws(TableError) {
        guard let handle else { throw TableError.unwritable(path, "the file is closed", errno: 0) }
        if let message = quorum_parquet_finish(handle) {
            defer { abandon() }
            throw TableError.unwritable(path, takeMessage(message))
        }
        quorum_parquet_writer_free(handle)
        self.handle = nil
        guard synchronize(partial), rename(partial, path) == 0 else {
            defer { unlink(partial) }
            throw TableError.unwritable(path, SystemError.last)
        }
        _ = synchronize(path.contains("/") ? String(path[..<path.lastIndex(of: "/")!]) + "/" : ".")
    }

    private func abandon() {
        quorum_parquet_writer_free(handle)
        handle = nil
        unlink(partial)
    }

    /// Flushes a file or folder to disk.
    private func synchronize(_ path: String) -> Bool {
        let descriptor = open(path, O_RDONLY | O_CLOEXEC)
        guard descriptor >= 0 else { return false }
        defer { Glibc.close(descriptor) }
        return fsync(descriptor) == 0
    }
}
