import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import LabelWorker
import QuorumCore
import ServiceRecords

/// Listing and deleting the exports that the server keeps.
struct StoredExportController: Controller {
    let tag = APITag.versions
    let store: LabelStore
    let versions: VersionService
    let meter: StorageMeter
    let fileSweep: ErasedFileSweep

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/exports", name: "list_stored_exports",
            summary: "List the exports that the server keeps, newest first",
            access: .member(.results, scopes: [.read]),
            response: .json([StoredExportJSON].self, under: "exports")
        ) { _, context in
            _ = try await meter.read(context.project)
            return try await store.files.exports(in: context.project).map(StoredExportJSON.init)
        }

        Endpoint(
            .delete, "projects/:project/versions/:version/exports/:format", name: "delete_export",
            summary: "Delete an export's files, and keep its version and its record",
            access: .member(.curate, scopes: [.manage]),
            response: .noContent
        ) { _, context in
            try await versions.deleteExport(
                context.pathParameter("format"), ofVersion: context.pathParameter("version"), in: context.project,
                by: context.user)
            try await fileSweep.run()
        }
    }
}

/// An export whose files the server keeps.
private struct StoredExportJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "StoredExport"

    /// The name of its version.
    let version: String
    /// Its name in URLs.
    let name: String
    /// The format of its files.
    let format: String
    /// The number of its files, or null if they have not been measured yet.
    @Nullable var files: Int?
    /// Their total size, or null if they have not been measured yet.
    @Nullable var bytes: Int64?
    /// When it was last exported. Its retention period starts then.
    let createdAt: DateTime

    init(_ export: StoredExport) {
        version = export.version
        name = export.name
        format = export.format
        files = export.files
        bytes = export.bytes
        createdAt = export.createdAt.dateTime
    }
}
