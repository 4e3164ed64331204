/// Reads a Parquet or Arrow file. Piped or compressed input is first copied to a temporary file.
final class ArrowSource: TableSource {
    private let path: String
    private let file: SeekableFile
    private var reader: BatchReader

    init(_ file: consuming InputFile, path: String, isParquet: Bool, _ options: TableOptions) throws(TableError) {
        self.path = path
        self.file = try file.seekable()
        do {
            reader = try BatchReader(self.file.path, isParquet: isParquet, vectorColumn: options.vectorColumn)
        } catch {
            throw Self.withOriginalPath(error, path)
        }
    }

    func next() throws(TableError) -> Table? {
        do { return try reader.next() } catch { throw Self.withOriginalPath(error, path) }
    }

    func readAll() throws(TableError) -> Table {
        do { return try reader.readAll() } catch { throw Self.withOriginalPath(error, path) }
    }

    /// Reports the original path instead of the temporary copy's.
    private static func withOriginalPath(_ error: TableError, _ path: String) -> TableError {
        TableError(error.code, path, error.reason, row: error.row)
    }
}
