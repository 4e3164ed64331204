internal import CArrow
internal import Glibc
internal import QuorumCore

/// Copies selected rows of Parquet and Arrow files into a Parquet file, preserving types and metadata.
package enum RowCopy {
    /// A file and the rows to copy from it, in ascending order.
    package struct Source: Sendable {
        package let path: String
        package let rows: [Int]

        package init(path: String, rows: [Int]) {
            self.path = path
            self.rows = rows
        }
    }

    private static let rowGroupBytes: Int64 = 32 << 20

    /// Whether all files are Parquet or Arrow with the same schema, so that their rows can go into one file.
    package static func haveSameSchema(_ paths: [String]) throws(TableError) -> Bool {
        var sources: [(path: String, isParquet: Bool)] = []
        for path in paths {
            guard let isParquet = isParquet(path) else { return false }
            sources.append((path, isParquet))
        }
        let names = sources.map { strdup($0.path)! }
        defer { for name in names { free(name) } }
        var areAlike = false
        let all = zip(names, sources).map { quorum_source(path: $0, is_parquet: $1.isParquet) }
        if let message = quorum_sources_compare(all, all.count, &areAlike) {
            throw TableError(.malformed, paths[0], "cannot be read again: \(takeMessage(message))")
        }
        return areAlike
    }

    /// Writes the selected rows of each file in turn.
    ///
    /// - Parameter sources: one or more files with the same schema. The first supplies the metadata.
    package static func write(_ sources: [Source], to path: String) throws(TableError) {
        var handle: OpaquePointer?
        let created = withSource(sources[0].path) { quorum_row_copy_create(path, $0, rowGroupBytes, &handle) }
        if let created { throw failure(path, created) }
        guard let handle else { preconditionFailure("no message and no file") }
        defer { quorum_row_copy_free(handle) }
        for source in sources where !source.rows.isEmpty {
            let message = withSource(source.path) { file in
                quorum_row_copy_add(handle, file, source.rows.map { Int64($0) }, source.rows.count)
            }
            if let message { throw failure(path, message) }
        }
        if let message = quorum_row_copy_finish(handle) { throw failure(path, message) }
    }

    /// Returns nil if the file is neither Parquet nor Arrow.
    private static func isParquet(_ path: String) -> Bool? {
        switch try? TableFormat(path: path) {
        case .parquet: true
        case .arrow: false
        case .csv, .tsv, .jsonl, .excel, nil: nil
        }
    }

    private static func withSource<Result>(_ path: String, _ body: (quorum_source) -> Result) -> Result {
        path.withCString { body(quorum_source(path: $0, is_parquet: isParquet(path) == true)) }
    }

    private static func failure(_ path: String, _ message: UnsafeMutablePointer<CChar>) -> TableError {
        .unwritable(path, takeMessage(message))
    }
}
