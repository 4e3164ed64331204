import Exporter
import Foundation
import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import LabelWorker
import NIOCore
import Publishing
import QuorumCore

/// Captions of files that do not become tasks.
struct CaptionController: Controller {
    let tag = APITag.models
    let store: CaptionStore
    let fileSweep: ErasedFileSweep
    let captions: CaptionService

    private let filename = QueryParameter.filename
    private let model = QueryParameter.string("model")
    private let language = QueryParameter.string("language")
    private let format = QueryParameter.choice("format", of: CaptionDownload.self)

    var endpoints: [Endpoint] {
        Endpoint(
            .post, "projects/:project/captions", name: "caption_file",
            summary: "Upload a recording or video, and start a job that writes its captions",
            access: .member(.curate, scopes: [.manage]),
            query: [filename, model, language],
            body: .bytes(),
            response: .json(CaptionFileJSON.self, status: .accepted)
        ) { request, context, bytes in
            let job = try await captions.receive(
                bytes, filename: request[filename], model: request[model], language: request[language], from: context)
            let file = try await store.file(job, in: context.project)
            return CaptionFileJSON(file, name: file.name(as: .srt))
        }

        Endpoint(
            .get, "projects/:project/captions", name: "list_captions",
            summary: "List the files that were uploaded for captions, oldest first",
            access: .member(.curate, scopes: [.read]),
            response: .json([CaptionFileJSON].self, under: "captions")
        ) { _, context in
            try await store.all(in: context.project).map { CaptionFileJSON($0, name: $0.name(as: .srt)) }
        }

        Endpoint(
            .get, "projects/:project/captions/:job/file", name: "download_captions",
            summary: "Download a file's captions under its own name",
            access: .member(.curate, scopes: [.read]),
            query: [format],
            response: .file("text/plain")
        ) { request, context in
            try await download(store.file(context.id("job"), in: context.project), as: request[format] ?? .srt)
        }

        Endpoint(
            .get, "projects/:project/caption-archive", name: "download_caption_archive",
            summary: "Download all finished captions as a zip archive",
            access: .member(.curate, scopes: [.read]),
            query: [format],
            response: .file("application/zip")
        ) { request, context in
            try await archive(of: context.project, as: request[format] ?? .srt).response(to: request)
        }

        Endpoint(
            .delete, "projects/:project/captions/:job", name: "delete_captions",
            summary: "Delete a file's captions, or cancel them",
            access: .member(.curate, scopes: [.manage]),
            response: .noContent
        ) { _, context in
            try await store.remove(context.id("job"), in: context.project, at: .now)
            try await fileSweep.run()
        }
    }

    private func download(_ file: CaptionJob, as format: CaptionDownload) async throws -> Response {
        // RFC 8187. Foundation encodes everything outside ASCII, whatever is allowed.
        let allowed = CharacterSet.alphanumerics.union(CharacterSet(charactersIn: ".-_"))
        let name = file.name(as: format).addingPercentEncoding(withAllowedCharacters: allowed) ?? ""
        let headers: HTTPFields = [
            .contentType: "text/plain; charset=utf-8", .cacheControl: "no-store",
            .contentDisposition: "attachment; filename*=UTF-8''\(name)",
        ]
        let text = try await document(of: file, as: format)
        return Response(status: .ok, headers: headers, body: ResponseBody(byteBuffer: ByteBuffer(string: text)))
    }

    private func archive(of project: ProjectID, as format: CaptionDownload) async throws -> ExportArchive {
        // Of several captions for one video, the latest get its name without a number.
        let files = try await store.all(in: project).filter { $0.job.state == .done }.reversed()
        guard !files.isEmpty else { throw DomainError.notFound("No captions are ready yet.") }
        let names = CaptionNames.names(for: files.map(\.filename), fileExtension: format.rawValue)
        var texts: [String: String] = [:]
        for (file, name) in zip(files, names) { texts[name] = try await document(of: file, as: format) }
        return ExportArchive("captions", texts: texts, as: .zip)
    }

    private func document(of file: CaptionJob, as format: CaptionDownload) async throws -> String {
        let json = try await store.cues(of: file.job.id)
        return try format.document(of: JSONDecoder().decode([CaptionFile.Entry].self, from: Data(json.utf8)))
    }
}

extension CaptionJob {
    fileprivate func name(as format: CaptionDownload) -> String {
        CaptionNames.names(for: [filename], fileExtension: format.rawValue)[0]
    }
}
