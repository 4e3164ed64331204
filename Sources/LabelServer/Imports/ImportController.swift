import HTTPTypes
import Hummingbird
import LabelServices
import QuorumCore

/// Importing tables, at once or after a preview.
struct ImportController: Controller {
    let tag = APITag.uploads
    let imports: ImportService

    private let filename = QueryParameter.filename
    private let content = QueryParameter.choice("as", of: TableImport.Content.self).ignoringEmptyValue
    private let tool = QueryParameter.choice("format", of: TableImport.Tool.self).ignoringEmptyValue
    private let model = QueryParameter.string("model")
    private let columns = TableImport.Column.allCases.map { (role: $0, name: QueryParameter.string($0.field)) }
    /// Comma-separated roles that get no column, even if one has a matching name.
    private let ignore = QueryParameter.string("ignore")
    /// A JSON object with the column for each field or question of a form that is not named like it.
    private let formColumns = QueryParameter.string("form_columns")
    private let keepTable = QueryParameter.choice("keep_table", of: TaskFilterParameters.Switch.self)

    /// A prefix or an object in S3 to import instead of the body.
    private let location = QueryParameter.string("from")
    /// These apply to everything in the file, as they do to an upload.
    private let cut = QueryParameter.choice("cut", of: UploadMetadata.Cut.self).ignoringEmptyValue
    private let channels = QueryParameter.choice("channels", of: UploadMetadata.Channels.self).ignoringEmptyValue
    private let group = QueryParameter.string("group")
    private let language = QueryParameter.string("language")
    private let licence = QueryParameter.string("licence")
    private let consent = QueryParameter.string("consent")
    /// The rest are for timed transcripts. `tiers` is comma-separated.
    private let recording = QueryParameter.string("recording")
    private let author = QueryParameter.string("author")
    private let tiers = QueryParameter.string("tiers")
    private let translation = QueryParameter.choice("translation", of: TaskFilterParameters.Switch.self)

    private var options: [any QueryParameterProtocol] {
        [filename, content, tool, model] + columns.map(\.name) + [
            ignore, keepTable, cut, recording, author, tiers, translation, channels, group, language, licence, consent,
            formColumns,
        ]
    }

    var endpoints: [Endpoint] {
        Endpoint(
            .post, "projects/:project/imports", name: "import_file",
            summary: "Import items, predictions, annotations or gold labels from a table",
            access: .member(.curate, scopes: [.manage]),
            query: options + [location],
            body: .bytes(),
            response: .json(ImportResult.self, status: .created)
        ) { request, context, bytes in
            if let location = try request[location] {
                return try await imports.add(table(in: request), from: location, to: context.project, by: context.user)
            }
            return try await imports.add(table(in: request), from: bytes, to: context.project, by: context.user)
        }

        Endpoint(
            .post, "projects/:project/import-previews", name: "preview_import",
            summary: "Show a table's columns and first rows, and keep the file for an import",
            access: .member(.curate, scopes: [.manage]),
            query: [filename, tool],
            body: .bytes(),
            response: .json(ImportPreviewJSON.self, status: .created)
        ) { request, context, bytes in
            let table = try TableImport(filename: request[filename], content: .items, tool: request[tool], model: nil)
            let (preview, file) = try await imports.preview(table, from: bytes, in: context.project, by: context.user)
            return ImportPreviewJSON(preview, file: file)
        }

        Endpoint(
            .post, "table-previews", name: "preview_table",
            summary: "Show a table's columns and first rows before there is a project for it",
            access: .admin(scopes: [.manage]),
            query: [filename, tool],
            body: .bytes(),
            response: .json(TablePreview.self)
        ) { request, _, bytes in
            let table = try TableImport(filename: request[filename], content: .items, tool: request[tool], model: nil)
            return try await imports.preview(table, from: bytes)
        }

        Endpoint(
            .post, "projects/:project/import-previews/:file/import", name: "import_previewed_file",
            summary: "Import a previewed table without sending it again",
            access: .member(.curate, scopes: [.manage]),
            query: options,
            response: .json(ImportResult.self, status: .created)
        ) { request, context in
            try await imports.add(
                table(in: request), previewedAs: context.pathParameter("file"), to: context.project, by: context.user)
        }

        Endpoint(
            .delete, "projects/:project/import-previews/:file", name: "discard_import_preview",
            summary: "Delete a previewed table",
            access: .member(.curate, scopes: [.manage]),
            response: .noContent
        ) { _, context in
            try await imports.discardPreview(context.pathParameter("file"), in: context.project, by: context.user)
        }
    }

    private func table(in request: Request) throws -> TableImport {
        var table = try TableImport(
            filename: request[filename], content: request[content] ?? .items, tool: request[tool],
            model: request[model])
        for column in columns { table.columnNames[column.role] = try request[column.name] }
        table.ignoredRoles = try (request[ignore] ?? "").split(separator: ",").map {
            try FieldRules.choice(String($0), field: "ignore")
        }
        table.formColumns = try request[formColumns]
        table.keepsTable = try request[keepTable] == .true
        (table.cut, table.recording, table.author) = try (request[cut], request[recording], request[author])
        (table.channels, table.group, table.language) = try (request[channels], request[group], request[language])
        (table.licence, table.consent) = try (request[licence], request[consent])
        table.tiers = try (request[tiers] ?? "").split(separator: ",").map(String.init)
        table.takesTranslation = try request[translation] == .true
        return table
    }
}
