import HTTPTypes
import Hummingbird
import LabelServices
import QuorumCore
import ServiceRecords

/// Importing tables, at once or after a preview.
struct ImportController: Controller {
    let tag = APITag.uploads
    let imports: ImportService

    private let filename = QueryParameter.filename
    /// A prefix or an object in S3 to import instead of the body.
    private let location = QueryParameter.string("from")
    private let options = ImportRequest.options.map(QueryParameter.init)
    private let previewOptions = ImportRequest.previewOptions.map(QueryParameter.init)
    var endpoints: [Endpoint] {
        Endpoint(
            .post, "projects/:project/imports", name: "import_file",
            summary: "Import items, predictions, annotations or gold labels from a table",
            access: .member(.curate, scopes: [.manage]),
            query: [filename] + options + [location],
            body: .bytes(),
            response: .json(ImportResult.self, status: .created)
        ) { request, context, bytes in
            if let location = try request[location] {
                return try await imports.add(
                    table(in: request, with: options), from: location, to: context.project, by: context.user)
            }
            return try await imports.add(
                table(in: request, with: options), from: bytes, to: context.project, by: context.user)
        }

        Endpoint(
            .post, "projects/:project/import-previews", name: "preview_import",
            summary: "Show a table's columns and first rows, and keep the file for an import",
            access: .member(.curate, scopes: [.manage]),
            query: [filename] + previewOptions,
            body: .bytes(),
            response: .json(ImportPreviewJSON.self, status: .created)
        ) { request, context, bytes in
            let table = try self.table(in: request, with: previewOptions)
            let (preview, file) = try await imports.preview(table, from: bytes, in: context.project, by: context.user)
            return ImportPreviewJSON(preview, file: file)
        }

        Endpoint(
            .post, "table-previews", name: "preview_table",
            summary: "Show a table's columns and first rows before there is a project for it",
            access: .admin(scopes: [.manage]),
            query: [filename] + previewOptions,
            body: .bytes(),
            response: .json(TablePreview.self)
        ) { request, _, bytes in
            let table = try self.table(in: request, with: previewOptions)
            return try await imports.preview(table, from: bytes)
        }

        Endpoint(
            .post, "projects/:project/import-previews/:file/import", name: "import_previewed_file",
            summary: "Import a previewed table without sending it again",
            access: .member(.curate, scopes: [.manage]),
            query: [filename] + options,
            response: .json(ImportResult.self, status: .created)
        ) { request, context in
            try await imports.add(
                table(in: request, with: options), previewedAs: context.pathParameter("file"), to: context.project,
                by: context.user)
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

    private func table(in request: Request, with options: [QueryParameter<String?>]) throws -> ImportRequest {
        var values: [String: String] = [:]
        for option in options { values[option.parameter.name] = try request[option] }
        return try ImportRequest(filename: request[filename], values)
    }
}
