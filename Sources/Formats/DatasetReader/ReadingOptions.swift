public import TableIO

/// Options for reading a dataset. Everything else is detected from the files' names and content.
public struct ReadingOptions: Hashable, Sendable {
    public var tables: TableOptions
    /// Whether to keep labels distinct that differ only in case, surrounding whitespace or number format (`1` and
    /// `1.0`).
    public var exactLabels: Bool
    /// The folder that relative recording paths start from, or nil for the folder of the file that lists them.
    public var audioRoot: String?
    /// Whether the paths of pictures in a table may be opened.
    package var opensPictureFiles = true
    /// Whether to compute the SHA-256 of each file.
    package var hashesFiles = true
    /// What a settings file says about columns, by name. It overrides what their cells suggest.
    package var declaredColumns: [String: DeclaredColumn] = [:]
    /// What a description does to the table of each file.
    var edits: [String: FileEdit] = [:]

    public init(tables: TableOptions = TableOptions(), exactLabels: Bool = false) {
        self.tables = tables
        self.exactLabels = exactLabels
    }
}

/// What the user has declared about the values of a column.
package struct DeclaredColumn: Hashable, Sendable {
    /// Whether cells stay as they are written, even if they look like numbers, dates or booleans.
    package var isText = false
    /// None of these marks a missing value.
    package var values: Set<String> = []

    package init() {}
}
