internal import QuorumCore

/// Reads whole files as tables.
public enum TableReader {
    /// Reads all columns and rows of a file, in order.
    ///
    /// - CSV, TSV and Excel cells are text. An empty cell is null unless it is quoted. The separator is detected from
    ///   the content.
    /// - JSON columns are numbers, booleans or text. Nested values and columns of mixed types become JSON text. Missing
    ///   keys are null.
    /// - Parquet and Arrow numbers, booleans, text and binary keep their types. `struct<bytes, path>` becomes the
    ///   columns `NAME.bytes` and `NAME.path`, other nested columns become JSON, and dates and decimals become text.
    ///
    /// The file may be compressed, a pipe, or `-` for standard input.
    ///
    /// - Parameter threads: the maximum number of threads for JSON Lines. It does not affect the result.
    public static func read(
        _ path: String, options: TableOptions, threads: Int = 1
    ) throws(TableError) -> Table {
        let table = try TableSources.open(path, options, threads: threads).readAll()
        try table.checkNames(in: path)
        return table
    }

    /// Reads a file with the default options.
    public static func read(
        _ path: String, format: TableFormat? = nil, threads: Int = 1
    ) throws(TableError) -> Table {
        try read(path, options: TableOptions(format: format), threads: threads)
    }
}

extension Table {
    /// Throws if two columns have the same name.
    func checkNames(in path: String) throws(TableError) {
        var positions: [String: Int] = [:]
        for (index, column) in columns.enumerated() {
            if let first = positions.updateValue(index, forKey: column.name) {
                throw TableError(
                    .duplicateColumn, path,
                    "columns \(first + 1) and \(index + 1) are both named '\(column.name)'; rename one of them")
            }
        }
    }
}
