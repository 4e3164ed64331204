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
import ServiceRecords

/// Captions of uploaded files, and the tasks that correct them.
struct CaptionController: Controller {
    let tag = APITag.models
    let store: CaptionStore
    let jobs: JobStore
    let fileSweep: ErasedFileSweep
    let captions: CaptionService
    let tasks: CaptionTaskService

    private let filename = QueryParameter.filename
    private let model = QueryParameter.string("model")
    private let language = QueryParameter.string("language")
    private let group = QueryParameter.string("group")
    private let licence = QueryParameter.string("licence")
    private let consent = QueryParameter.string("consent")
    private let track = QueryParameter.optionalInteger("track", in: Cutting.streams)
    private let keepRecording = QueryParameter.choice("keep_recording", of: TaskFilterParameters.Switch.self)
        .ignoringEmptyValue
    private let allChunks = QueryParameter.choice("all_chunks", of: TaskFilterParameters.Switch.self).ignoringEmptyValue
    private let maxLineLength = QueryParameter.optionalInteger("max_line_length", in: CaptionLimits.lineLengthRange)
    private let maxLines = QueryParameter.optionalInteger("max_lines", in: CaptionLimits.linesRange)
    private let format = QueryParameter.choice("format", of: CaptionDownload.self)

    var endpoints: [Endpoint] {
        Endpoint(
            .post, "projects/:project/captions", name: "caption_file",
            summary: "Upload a recording or video, and start a job that writes its captions",
            access: .member(.curate, scopes: [.manage]),
            query: [filename, model, language, group, licence, consent, track, keepRecording, allChunks],
            body: .bytes(),
            response: .json(CaptionFileJSON.self, status: .accepted)
        ) { request, context, bytes in
            let metadata = try UploadMetadata(
                filename: request[filename], group: request[group], language: request[language],
                licence: request[licence], consent: request[consent], cut: nil, channels: nil, stream: request[track],
                content: nil, model: nil, author: nil)
            let job = try await captions.receive(
                bytes, metadata, model: request[model], keepsRecording: request[keepRecording] == .true,
                sendsAllChunks: request[allChunks] == .true, from: context)
            return try await json(of: [store.file(job, in: context.project)])[0]
        }

        Endpoint(
            .get, "projects/:project/captions", name: "list_captions",
            summary: "List the files that were uploaded for captions, oldest first",
            access: .member(.curate, scopes: [.read]),
            response: .json([CaptionFileJSON].self, under: "captions")
        ) { _, context in
            try await json(of: store.all(in: context.project))
        }

        Endpoint(
            .post, "projects/:project/captions/:job/tasks", name: "correct_captions",
            summary: "Turn a captioned file into tasks that start from its captions; send the file unless it was kept",
            access: .member(.curate, scopes: [.manage]),
            query: [language, group, licence, consent],
            body: .bytes(),
            response: .json(CaptionFileJSON.self, status: .accepted)
        ) { request, context, bytes in
            let file = try await store.file(context.id("job"), in: context.project)
            let stated = file.details
            let metadata = try UploadMetadata(
                filename: file.filename, group: request[group] ?? stated.group,
                language: request[language] ?? stated.language, licence: request[licence] ?? stated.licence,
                consent: request[consent] ?? stated.consent, cut: nil, channels: nil, stream: nil, content: nil,
                model: nil, author: nil)
            let hasBody = bytes.declaredLength.map { $0 > 0 } ?? request.headers.contains(.transferEncoding)
            try await tasks.addTasks(from: file, bytes: hasBody ? bytes : nil, metadata, by: context)
            return try await json(of: [store.file(file.job.id, in: context.project)])[0]
        }

        Endpoint(
            .get, "projects/:project/captions/:job/file", name: "download_captions",
            summary: "Download a file's captions under its own name",
            access: .member(.curate, scopes: [.read]),
            query: [format, maxLineLength, maxLines],
            response: .file("text/plain")
        ) { request, context in
            try await download(
                store.file(context.id("job"), in: context.project), as: request[format] ?? .srt,
                within: limits(of: request), for: context.user.viewer)
        }

        Endpoint(
            .get, "projects/:project/caption-archive", name: "download_caption_archive",
            summary: "Download all finished captions that have words as a zip archive",
            access: .member(.curate, scopes: [.read]),
            query: [format, maxLineLength, maxLines],
            response: .file("application/zip")
        ) { request, context in
            try await archive(
                of: context.project, as: request[format] ?? .srt, within: limits(of: request), for: context.user.viewer
            ).response(to: request)
        }

        Endpoint(
            .delete, "projects/:project/captions/:job", name: "delete_captions",
            summary: "Delete a file's captions, or cancel them",
            access: .member(.curate, scopes: [.manage]),
            response: .noContent
        ) { _, context in
            try await store.remove(context.id("job"), in: context.project, by: context.user.id, at: .now)
            try await fileSweep.run()
        }
    }

    private func json(of files: [CaptionJob]) async throws -> [CaptionFileJSON] {
        guard let project = files.first?.job.project else { return [] }
        let progress = try await tasks.progress(of: files)
        let lacking = try await tasks.filesLackingCorrections(in: project)
        return zip(files, try await jobs.json(of: files.map { ($0.job, nil) })).map {
            CaptionFileJSON(
                $0, job: $1, name: $0.name(as: .srt), tasks: progress[$0.job.id],
                lacksCorrections: lacking.contains($0.job.id))
        }
    }

    private func limits(of request: Request) throws -> CaptionLimits {
        try CaptionLimits(maxLineLength: request[maxLineLength], maxLines: request[maxLines])
    }

    private func download(
        _ file: CaptionJob, as format: CaptionDownload, within limits: CaptionLimits, for viewer: Viewer
    ) async throws
        -> Response
    {
        // RFC 8187. Foundation encodes everything outside ASCII, whatever is allowed.
        let allowed = CharacterSet.alphanumerics.union(CharacterSet(charactersIn: ".-_"))
        let name = file.name(as: format).addingPercentEncoding(withAllowedCharacters: allowed) ?? ""
        let headers: HTTPFields = [
            .contentType: "text/plain; charset=utf-8", .cacheControl: "no-store",
            .contentDisposition: "attachment; filename*=UTF-8''\(name)",
        ]
        let text = try await document(of: file, as: format, within: limits, for: viewer)
        return Response(status: .ok, headers: headers, body: ResponseBody(byteBuffer: ByteBuffer(string: text)))
    }

    private func archive(
        of project: ProjectID, as format: CaptionDownload, within limits: CaptionLimits, for viewer: Viewer
    ) async throws
        -> ExportArchive
    {
        // Of several captions for one video, the latest get its name without a number.
        var files: [CaptionJob] = []
        for file in try await store.all(in: project).reversed() where file.job.state == .done {
            if try await !document(of: file, as: .txt, within: limits, for: viewer).isEmpty { files.append(file) }
        }
        guard !files.isEmpty else { throw DomainError.notFound("No captions are ready yet.") }
        let names = CaptionNames.names(for: files.map(\.filename), fileExtension: format.rawValue)
        var texts: [String: String] = [:]
        for (file, name) in zip(files, names) {
            texts[name] = try await document(of: file, as: format, within: limits, for: viewer)
        }
        return ExportArchive("captions", texts: texts, as: .zip)
    }

    private func document(
        of file: CaptionJob, as format: CaptionDownload, within limits: CaptionLimits, for viewer: Viewer
    ) async throws
        -> String
    {
        if let corrected = try await tasks.correctedTranscript(of: file, for: viewer) {
            return format.document(of: corrected, within: limits)
        }
        guard limits == CaptionLimits() else {
            return format.document(
                of: try await store.transcript(of: file.job.id, in: file.job.project), within: limits)
        }
        let json = try await store.cues(of: file.job.id)
        return try format.document(of: JSONDecoder().decode([CaptionFile.Entry].self, from: Data(json.utf8)))
    }
}

extension CaptionJob {
    fileprivate func name(as format: CaptionDownload) -> String {
        CaptionNames.names(for: [filename], fileExtension: format.rawValue)[0]
    }
}
