package import AudioChunker
import FileHashing
import Foundation
import Importer
import LabelServices
import LabelStore
import Logging
import MediaStorage
import QuorumCore
package import ServiceRecords

/// Cuts an uploaded file into chunks and creates a task for each.
struct ChunkJobHandler: Sendable {
    let store: LabelStore
    let data: DataDirectory
    let media: any MediaStore
    let runner: ChildProcessRunner

    func perform(_ claim: JobClaim, onProgress: @escaping JobProgressHandler, logger: Logger) async throws {
        let job = claim.job
        onProgress(.cutting, 0)
        guard let id = job.source else {
            throw CommandFailure.permanent("The job has no source; upload the file again.")
        }
        let source = try await store.sources.source(id)
        // An earlier attempt finished the work but was stopped before it could complete the job.
        if source.state == .ready { return }
        if let companion = try await store.sources.companions(among: [source])[id] {
            let handler = CompanionJobHandler(store: store, data: data, media: media, runner: runner)
            return try await handler.perform(claim, source, companion.options)
        }
        let project = try await store.projects.project(source.project)
        try await data.withScratchFolder(for: "job-\(job.id)") { folder in
            let outputFolder = folder + "/out"
            let input = try await media.localPath(of: MediaKey.blob(source.sha256), downloadingTo: folder + "/source")
            let segments = try await store.sources.waitingSegments(of: id)
            let segmentFile = try await write(segments, in: folder)
            try await runner.run(
                .chunk(input, of: source, in: project, segments: segmentFile, to: outputFolder), in: folder
            ) { onProgress(.cutting, $0) }
            let manifest = try await blocking { try ChunkManifest.read(directory: outputFolder) }
            try check(manifest, of: source)
            onProgress(.storing, 1)
            guard try await store.jobs.isValid(claim) else { throw CancellationError() }
            // Each attempt has its own prefix, so one that has lost its lease cannot overwrite another's files.
            let attemptPrefix = "\(source.id)/\(job.id)-\(job.attempt)"
            let chunks = try await blocking {
                try manifest.chunks.map { try $0.content(in: attemptPrefix, writtenTo: outputFolder) }
            }
            do {
                try await media.putFolder(
                    outputFolder, as: MediaKey.chunk(attemptPrefix), last: ChunkManifest.chunksFile)
                try await store.sources.completeChunking(
                    of: source.id, kind: manifest.source.kind, duration: manifest.source.duration,
                    chunks: chunks,
                    details: manifest.chunks.map {
                        $0.segment.map { segments[$0].details } ?? ClipDetails(metadata: $0.metadata)
                    },
                    warnings: manifest.source.problems, under: claim, dividing: DividedCaptions.drafts, at: .now)
            } catch let error as StoreError {
                // No record references these files, so nothing else would remove them soon.
                if error.code == .conflict || error.code == .invalid {
                    await removeFiles(MediaKey.chunk(attemptPrefix) + "/", except: nil, logger)
                }
                // Another attempt would be refused too.
                if error.code == .invalid { throw CommandFailure.permanent("\(source.filename): \(error.message)") }
                throw error
            }
            // Other folders may be somebody's new cuts.
            await removeFiles(
                MediaKey.chunk("\(source.id)/\(job.id)-"), except: MediaKey.chunk(attemptPrefix) + "/", logger)
        }
    }

    /// Removes the files of failed attempts. Uses a new task, because the current one is cancelled as soon as the lease
    /// ends, even on success.
    private func removeFiles(_ prefix: String, except keptPrefix: String?, _ logger: Logger) async {
        await Task {
            do {
                try await media.removeAll(prefix, but: keptPrefix)
            } catch {
                logger.notice("Cannot remove the files of failed attempts", metadata: ["error": "\(error)"])
            }
        }.value
    }

    /// - Returns: The path of a JSON file with the segments, or nil if there are none.
    private func write(_ segments: [Cutting.Segment], in folder: String) async throws -> String? {
        guard !segments.isEmpty else { return nil }
        let path = folder + "/segments.json"
        try await blocking { try JSONEncoder().encode(segments).write(to: URL(fileURLWithPath: path)) }
        return path
    }

    private func check(_ manifest: ChunkManifest, of source: Source) throws {
        guard manifest.source.sha256 == source.sha256 else {
            throw CommandFailure.permanent(
                "\(source.filename): its bytes on the server have changed; upload the file again.")
        }
        guard !manifest.chunks.isEmpty else {
            throw CommandFailure.permanent(
                "\(source.filename): it contains nothing to label; upload a file with sound or text.")
        }
    }
}

extension ChunkRecord {
    /// The index of the given segment that the chunk was cut at.
    package var segment: Int? { if case .audio(let record) = self { record.segment } else { nil } }

    /// A caption's speaker or a passage's page, as a JSON object.
    package var metadata: String? {
        guard case .text(let record) = self, record.speaker != nil || record.page != nil else { return nil }
        struct Fields: Encodable {
            let speaker: String?
            let page: Int?
        }
        let json = try? JSONEncoder().encode(Fields(speaker: record.speaker, page: record.page))
        return json.map { String(decoding: $0, as: UTF8.self) }
    }

    /// Like `content(in:)`, with the hash of the file that the chunker wrote.
    package func content(in folder: String, writtenTo output: String) throws -> ChunkContent {
        guard case .audio(let record) = self, case .audio(var span) = content(in: folder) else {
            return content(in: folder)
        }
        span.sha256 = try FileSHA256(path: "\(output)/\(record.path)").hexadecimal
        return .audio(span)
    }

    /// - Parameter folder: What the chunk's media key starts with.
    package func content(in folder: String) -> ChunkContent {
        switch self {
        case .audio(let record):
            .audio(
                AudioSpan(
                    sampleRate: record.sampleRate, startSample: record.startSample, endSample: record.endSample,
                    start: record.start, end: record.end, cut: record.cut, confidence: record.confidence,
                    mediaKey: "\(folder)/\(record.path)", peakDBFS: record.peakDBFS, rmsDBFS: record.rmsDBFS,
                    channel: record.channel))
        case .text(let record):
            .text(
                TextSpan(
                    startByte: record.startByte, endByte: record.endByte, text: record.text,
                    pair: record.a.flatMap { a in record.b.map { TextPair(a: a, b: $0) } }))
        }
    }
}
