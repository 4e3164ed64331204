import LabelServices

/// The start of a file, as `quorum import --preview` reports it.
struct TablePreview: Codable, Sendable, NamedSchema {
    static let schemaName = "TablePreview"

    /// The tool that exported the file. Absent for a plain table.
    let tool: String?
    /// The names of the columns, in their order.
    let columns: [String]
    /// The first rows, with long cells shortened.
    let rows: [[String]]
    /// The column that an import would use for each role.
    let roles: [String: String]
    /// The inputs whose answers a Label Studio export holds.
    let controls: [String]
    /// For the columns that could hold labels, their distinct values at the start of the file.
    let values: [String: [String]]
}

/// The start of a file as the importer reads it.
struct ImportPreviewJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "ImportPreview"

    /// The ID under which the server keeps the file for up to an hour.
    let file: String
    /// The tool that exported the file, or null for a plain table.
    @Nullable var format: String?
    /// The names of the columns, in order.
    let columns: [String]
    /// The first rows, with long cells shortened.
    let rows: [[String]]
    /// The column that the import would use for each role, unless it is given another.
    let roles: [String: String]
    /// The inputs whose answers a Label Studio export holds. `label_column` selects one.
    let controls: [String]

    init(_ preview: TablePreview, file: String) {
        self.file = file
        format = preview.tool
        columns = preview.columns
        rows = preview.rows
        roles = preview.roles
        controls = preview.controls
    }
}
