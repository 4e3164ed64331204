import HTTPTypes
import Hummingbird
import LabelServices
import MediaStorage
import Publishing
import QuorumCore
import ServiceRecords

/// Downloads of a whole export as one file, which is packed while it is sent.
struct ArchiveController: Controller {
    private static let type = QueryParameter<ArchiveType?>.choice("type", of: ArchiveType.self)

    let tag = APITag.versions
    let versions: VersionService
    let media: any MediaStore

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/versions/:version/archives/:format", name: "get_export_archive",
            summary: "Download a whole export as a zip or tar archive",
            access: .member(.results, scopes: [.read]),
            query: [Self.type],
            response: .file("*/*")
        ) { request, context in
            try await download(request, context)
        }
    }

    private func download(_ request: Request, _ context: MemberContext) async throws -> Response {
        let type = try request[Self.type] ?? .zip
        // An empty file path gives the key of the export's folder.
        let folder = try await versions.exportKey(
            of: [], as: context.pathParameter("format"), ofVersion: context.pathParameter("version"),
            in: context.project, for: context.user)
        guard let archive = try await ExportArchive(prefix: folder + "/", in: media, as: type) else {
            throw DomainError.notFound(
                "The export does not exist yet or is incomplete; POST to …/exports to create it.")
        }
        return archive.response(to: request)
    }
}

extension ExportArchive {
    func response(to request: Request) -> Response {
        let headers: HTTPFields = [
            .contentType: type.mediaType, .cacheControl: "no-store",
            .contentDisposition: "attachment; filename=\"\(fileName)\"",
        ]
        // With a declared length, a client can tell that a download was cut short, as by an erasure.
        let body = ResponseBody(contentLength: Int(length)) { [method = request.method] writer in
            if method != .head { try await write { try await writer.write($0) } }
            try await writer.finish(nil)
        }
        return Response(status: .ok, headers: headers, body: body)
    }
}
