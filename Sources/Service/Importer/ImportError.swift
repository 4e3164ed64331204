internal import DatasetReader
internal import LabelStore
package import QuorumCore
internal import TableIO

/// Why a file cannot be imported.
package struct ImportError: Explained, Equatable, Sendable, CustomStringConvertible {
    package let code: String
    package let path: String
    /// The one-based row, not counting the header; nil if the error is about the whole file.
    package let row: Int?
    /// The column, if known.
    package let field: String?
    /// What is wrong and what to do.
    package let message: Message
    package let isDiskFull: Bool

    package init(
        _ code: String, _ path: String, row: Int? = nil, field: String? = nil, _ message: Message,
        isDiskFull: Bool = false
    ) {
        self.code = code
        self.path = path
        self.row = row
        self.field = field
        self.message = message
        self.isDiskFull = isDiskFull
    }

    init(_ error: TableError) {
        self.init(error.code.rawValue, error.path, error.reason, isDiskFull: error.isDiskFull)
    }

    init(_ error: CorpusError) {
        self.init(
            error.code, error.path, row: error.row, field: error.field, error.message, isDiskFull: error.isDiskFull)
    }

    init(missingColumn name: String, in table: Table, path: String) {
        self.init(
            "missing_column", path, field: name,
            "there is no such column; the columns are: \(table.columns.map(\.name).joined(separator: ", ")). "
                + "Specify which one to use")
    }

    init(_ error: StoreError, path: String) {
        // Database failures get their own code, since changing the file would not help.
        let isStoreFailure = [.unavailable, .diskFull, .corrupt].contains(error.code)
        self.init(
            isStoreFailure ? "store" : error.code.rawValue, path, row: error.row.map { $0 + 1 }, field: error.field,
            error.message, isDiskFull: error.code == .diskFull)
    }

    package var description: String { explanation.text }

    package var explanation: Message {
        let place: [Message?] = [row.map { "row \($0)" }, field.map(Message.init(verbatim:))]
        let location = place.compactMap(\.self).joined(by: ", ")
        return location.text.isEmpty ? "\(path): \(message)" : "\(path): \(location): \(message)"
    }

    /// Returns this error with a note that the first `rows` rows were already imported.
    func after(_ rows: Int) -> ImportError {
        guard rows > 0 else { return self }
        return ImportError(
            code, path, row: row, field: field,
            "\(message) The first \(rows) rows are imported; after fixing this, import the file again: existing rows "
                + "are left unchanged.", isDiskFull: isDiskFull)
    }
}
