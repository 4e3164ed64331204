import HTTPTypes
import Hummingbird
import LabelServices
import QuorumCore
import ServiceRecords

/// Resumable uploads over the tus 1.0 protocol.
struct TusController: Controller {
    let tag = APITag.uploads
    let uploads: ResumableUploads

    var endpoints: [Endpoint] {
        Endpoint(
            .options, "projects/:project/uploads", name: "get_upload_options",
            summary: "Get the supported tus version and extensions",
            access: .anybody,
            response: .headersOnly(status: .noContent)
        ) { _, context in
            // The response is the same for every well-formed ID, so it does not reveal which projects exist.
            let _: ProjectID = try context.id("project")
            return [
                .tusResumable: Tus.version, .tusVersion: Tus.version, .tusExtension: Tus.extensions,
                .tusMaxSize: "\(uploads.limit.bytes)",
                .tusChecksumAlgorithm: TusChecksum.Algorithm.allCases.map(\.rawValue).joined(separator: ","),
            ]
        }

        Endpoint(
            .post, "projects/:project/uploads", name: "create_upload",
            summary: "Start a resumable upload (tus)",
            access: .member(.curate, scopes: [.manage]),
            headers: [.header(.tusResumable), .header(.uploadLength, .range(1...Int.max)), .header(.uploadMetadata)],
            response: .headersOnly(status: .created)
        ) { request, context in
            try Tus.checkVersion(request)
            let length = try Tus.byteCount(.uploadLength, of: request)
            let (metadata, sha256) = try Tus.metadata(of: request)
            let upload = try await uploads.begin(
                metadata, length: length, sha256: sha256, in: context.project, by: context.user)
            var headers = Self.headers(of: upload)
            headers[.location] = Endpoint.basePath + "projects/\(upload.project)/uploads/\(upload.id)"
            return headers
        }

        Endpoint(
            .get, "projects/:project/uploads/:upload", name: "get_upload",
            summary: "Get the offset of a resumable upload (tus)",
            access: .member(.curate, scopes: [.manage]),
            response: .jsonWithHeaders(UploadJSON.self)
        ) { request, context in
            // tus clients send HEAD, which the router also routes here.
            if request.method == .head { try Tus.checkVersion(request) }
            let upload = try await uploads.upload(context.id("upload"), in: context.project, of: context.user)
            var headers = Self.headers(of: upload)
            headers[.uploadMetadata] = Tus.metadataHeader(for: upload)
            return (UploadJSON(upload), headers)
        }

        Endpoint(
            .patch, "projects/:project/uploads/:upload", name: "append_upload",
            summary: "Append bytes to a resumable upload (tus)",
            access: .member(.curate, scopes: [.manage]),
            headers: [
                .header(.tusResumable), .header(.uploadChecksum, isRequired: false),
                .header(.uploadOffset, .range(0...Int.max)),
            ],
            body: .bytes(Tus.mediaType),
            response: .headersOnly(status: .noContent)
        ) { request, context, bytes in
            try Tus.checkVersion(request)
            guard request.headers[.contentType] == Tus.mediaType else {
                throw Problem(.unsupportedMediaType, "Send the bytes with the header Content-Type: \(Tus.mediaType).")
            }
            let upload = try await uploads.append(
                bytes, at: Tus.byteCount(.uploadOffset, of: request),
                checksum: TusChecksum(request.headers[.uploadChecksum]), to: context.id("upload"), in: context.project,
                by: context.user)
            return Self.headers(of: upload)
        }

        Endpoint(
            .delete, "projects/:project/uploads/:upload", name: "delete_upload",
            summary: "Cancel a resumable upload (tus)",
            access: .member(.curate, scopes: [.manage]),
            headers: [.header(.tusResumable)],
            response: .noContent
        ) { request, context in
            try Tus.checkVersion(request)
            try await uploads.terminate(context.id("upload"), in: context.project, by: context.user)
        }
    }

    private static func headers(of upload: Upload) -> HTTPFields {
        [
            .uploadOffset: "\(upload.offset)", .uploadLength: "\(upload.length)",
            .uploadExpires: upload.expiresAt.httpDate,
            .cacheControl: "no-store",
        ]
    }
}
