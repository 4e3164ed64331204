internal import QuorumCore
internal import Synchronization
internal import TableIO

/// A file or folder to import. What formats are detected by is read once, when the first of them asks for it.
final class ImportInput: Sendable {
    private static let startLength = 64 << 10

    let path: String
    /// The name that the user knows, which differs from `path` for an upload or a member of an archive.
    let name: String
    /// The columns that the user named.
    let columns: ImportColumns
    /// What the project asks; nil if there is no project.
    let kind: TaskKind?
    let options: TableOptions
    private let cachedStart = Mutex<String?>(nil)
    private let cachedRows = Mutex<Table??>(nil)

    init(
        _ path: String, named name: String? = nil, options: TableOptions = TableOptions(),
        columns: ImportColumns = ImportColumns(), kind: TaskKind? = nil
    ) {
        self.kind = kind
        self.columns = columns
        self.path = path
        self.name = name ?? path
        self.options = options
    }

    /// The last component of `name`.
    var baseName: String { String(name.split(separator: "/").last ?? "file") }

    /// Lowercased, without the dot and without a compression suffix. Empty if there is none.
    var fileExtension: String { TableFormat.extension(of: path) }

    /// About the first 64 KB as text, whatever the encoding. Empty if the file is binary or cannot be read.
    var start: String {
        cachedStart.withLock { cached in
            let start =
                cached ?? (try? TableReader.readStart(path, length: Self.startLength, encoding: options.encoding)) ?? ""
            cached = start
            return start
        }
    }

    /// About the first megabyte as a table, or nil if the file is not one.
    var firstRows: Table? {
        cachedRows.withLock { cached in
            let rows = cached ?? (try? TableBatches(path, options: options).next())
            cached = .some(rows)
            return rows
        }
    }

    func tableFormat() throws(ImportError) -> TableFormat {
        if let plainTableFormat { return plainTableFormat }
        do {
            // Opening it names what the file is, which its extension alone does not.
            if firstRows == nil { _ = try TableBatches(path, options: options) }
            return try TableFormat(path: path)
        } catch {
            switch FileKind(path: path, name: name) {
            // The table's reader has looked inside these.
            case nil, .compressed, .binaryTable: throw ImportError(error)
            case let kind?: throw ImportError(TableError(kind, path: path, needing: .table))
            }
        }
    }
}
