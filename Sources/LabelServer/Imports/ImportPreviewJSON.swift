import LabelServices

/// The start of a file, as `quorum import --preview` reports it.
struct TablePreview: Decodable, Sendable {
    let tool: String?
    let columns: [String]
    let rows: [[String]]
    let roles: [String: String]
    let controls: [String]
}

/// The start of a file as the importer reads it.
struct ImportPreviewJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "ImportPreview"

    /// The ID under which the server keeps the file for up to an hour.
    let file: String
    /// The tool that exported the file, or null for a plain table.
    @Nullable var format: String?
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
