import AudioChunker
import CoreAlgorithms
import DurableFiles
import Foundation
import Importer
import LabelServices
import LabelStore
import LabelWorker
import MediaStorage
import QuorumCore
import ServiceRecords

/// Cuts a batch of files in this process, stores their blobs and chunks, and then records them in one transaction.
///
/// A crash leaves only files that nothing refers to, which the sweep of orphaned files removes.
struct FileCutter: Sendable {
    /// A file that is in the project as it was asked for.
    struct Stored: Sendable {
        let source: SourceID
        /// The name that the project has for it.
        let name: String
        let tasks: [TaskID?]
        let newTasks: Set<TaskID>
        var warnings: [Message]
    }

    /// Why one file was refused. It does not name the file.
    struct Refusal: Error {
        let reason: Message
    }

    typealias Outcome = Result<Stored, Refusal>

    /// A plan with the chunks that it needs, in a scratch folder.
    private struct Work: Sendable {
        let index: Int
        let plan: FilePlan
        let folder: String
        var manifest: ChunkManifest?

        var original: String { folder + "/original" }
    }

    static let threads = Processors.count

    let store: LabelStore
    let data: DataDirectory
    let media: any MediaStore
    let project: Project
    let actor: UserID?

    private var blobs: BlobStore { BlobStore(data: data, media: media, store: store) }

    /// - Parameter requests: Each for other content.
    func perform(_ requests: [FileRequest]) async throws -> [Outcome] {
        var outcomes = [Outcome?](repeating: nil, count: requests.count)
        // A chunk job or another import can get to a file first. It is then planned again.
        for _ in 0..<3 where outcomes.contains(where: { $0 == nil }) {
            let work = try await plan(requests, &outcomes)
            guard !work.isEmpty else { break }
            try await data.withScratchFolder(for: "cut") { scratch in
                let work = work.map { Work(index: $0.index, plan: $0.plan, folder: "\(scratch)/\($0.index)") }
                try await record(cut(work, &outcomes), &outcomes)
            }
        }
        return outcomes.map { $0 ?? .failure(Refusal(reason: "somebody else is cutting it; try again")) }
    }

    /// Settles the open requests that need no work, and returns the plans of the others.
    private func plan(
        _ requests: [FileRequest], _ outcomes: inout [Outcome?]
    ) async throws -> [(index: Int, plan: FilePlan)] {
        let open = requests.indices.filter { outcomes[$0] == nil }
        let existing = try await store.sources.cutSources(open.map { requests[$0].file.sha256 }, in: project.id)
        var plans: [(Int, FilePlan)] = []
        for index in open {
            do {
                let before = existing[requests[index].file.sha256]
                let plan = try FilePlan(requests[index], before: before)
                if let source = before?.source, plan.changesNothing {
                    outcomes[index] = .success(plan.stored(as: source.id, [], nil))
                } else if let source = before?.source, plan.replacesTasks, try await !store.sources.mayRecut(source.id)
                {
                    throw StoreError.hasWork(source.filename)
                } else {
                    plans.append((index, plan))
                }
            } catch let error as StoreError where error.code == .conflict {
                outcomes[index] = .failure(Refusal(reason: error.message))
            }
        }
        return plans
    }

    /// Writes the chunks, and returns the work that succeeded.
    private func cut(_ work: [Work], _ outcomes: inout [Outcome?]) async throws -> [Work] {
        var inputs: [String] = []
        for each in work {
            try FileManager.default.createDirectory(atPath: each.folder, withIntermediateDirectories: false)
            let request = each.plan.request
            inputs.append(
                request.path != nil || each.plan.cutting == nil
                    ? each.original
                    : try await media.localPath(of: MediaKey.blob(request.file.sha256), downloadingTo: each.original))
        }
        // Only cuts at pauses depend on the detector, and the model takes most of the time.
        let findsPauses = work.contains { $0.plan.cutting?.kind == .pauses }
        let results = try await blocking { [inputs] in
            let detector: SpeechDetector = findsPauses ? try .installed() : .energy()
            return parallelMap(work.count, threads: Self.threads) { index in
                Result { try write(work[index], from: inputs[index], detector, workers: Self.threads / work.count) }
            }
        }
        var done: [Work] = []
        for (var each, result) in zip(work, results) {
            do {
                each.manifest = try result.get()
                done.append(each)
            } catch let error as ChunkingError where ![.unwritable, .missingLibrary].contains(error.code) {
                outcomes[each.index] = .failure(Refusal(reason: error.reason))
            } catch let refusal as Refusal {
                outcomes[each.index] = .failure(refusal)
            }
        }
        return done
    }

    private func write(
        _ work: Work, from input: String, _ detector: SpeechDetector, workers: Int
    ) throws -> ChunkManifest? {
        guard let cutting = work.plan.cutting else { return nil }
        let file = work.plan.request.file
        if let path = work.plan.request.path { try copy(path, to: input) }
        var chunker = Chunker(
            settings: project.chunking, detector: cutting.kind == .pauses ? detector : .energy(),
            language: file.details.language, workers: workers)
        chunker.readsPairs = project.form.hasPair
        let kind = cutting.kind == .segments ? .audio : project.medium
        guard kind != .audio || project.medium != .text else {
            throw Refusal(reason: "it is a recording, and this project labels texts; add it to another project")
        }
        let manifest = try chunker.writeChunks(
            of: ChunkInput(path: input, name: file.filename, kind: kind, cutting: cutting), into: work.folder)
        guard manifest.source.sha256 == file.sha256 else {
            throw Refusal(reason: "it changed while it was being read; try again")
        }
        guard !manifest.chunks.isEmpty || work.plan.before?.source.state == .ready && !work.plan.replacesTasks else {
            throw Refusal(
                reason: cutting.kind == .segments
                    ? "none of its segments lies within its \(manifest.source.duration ?? 0) s; check their times"
                    : "it contains nothing to label; use a file with sound or text")
        }
        return manifest
    }

    /// Storage takes over the file that it is given, and a link would change along with its owner's file.
    private func copy(_ path: String, to destination: String) throws {
        let input = try FileHandle(forReadingFrom: URL(fileURLWithPath: path))
        defer { try? input.close() }
        let output = try OutputFile(creating: destination, replacing: true)
        while let block = try input.read(upToCount: 1 << 20), !block.isEmpty { try output.write(Array(block)) }
    }

    private func record(_ work: [Work], _ outcomes: inout [Outcome?]) async throws {
        guard !work.isEmpty else { return }
        var newIDs = try await store.sources.reserveIDs(work.count { $0.plan.before == nil }, in: project.id)[...]
        var (changes, prefixes, sha256s): ([SourceChange], [String], [String]) = ([], [], [])
        var files: [(path: String, key: String)] = []
        for each in work {
            let (id, request) = (each.plan.before?.source.id ?? newIDs.removeFirst(), each.plan.request)
            let prefix = MediaKey.newChunkFolder(of: id)
            prefixes.append(prefix)
            changes.append(try each.plan.change(of: id, each.manifest, in: prefix, writtenTo: each.folder))
            for case .audio(let record) in each.manifest?.chunks ?? [] {
                files += [record.path, record.peaks].map { ("\(each.folder)/\($0)", MediaKey.chunk("\(prefix)/\($0)")) }
            }
            if request.path != nil, each.plan.before?.source.state != .ready {
                files.append((each.original, MediaKey.blob(request.file.sha256)))
                sha256s.append(request.file.sha256)
            }
        }
        try await media.putAll(files)
        func discard(_ index: Int) async throws {
            try await media.removeAll(MediaKey.chunk(prefixes[index]) + "/")
            try await blobs.removeIfUnused(sha256: changes[index].file.sha256)
        }
        let results: [SourceChange.Outcome]
        do {
            results = try await blobs.keeping(sha256s) {
                try await store.sources.store(
                    changes, in: project.id, by: actor, dividing: DividedCaptions.drafts, at: .now)
            }
        } catch let error as StoreError where error.isClientError {
            for index in work.indices { try await discard(index) }
            throw error
        }
        for (index, each) in work.enumerated() {
            switch results[index] {
            case .stored(let tasks, let takenItems):
                var stored = each.plan.stored(as: changes[index].id, tasks, each.manifest)
                stored.warnings += takenItems.map { "another task has the ID \"\($0)\", so this one has none" }
                outcomes[each.index] = .success(stored)
            case .refused(let error):
                outcomes[each.index] = .failure(Refusal(reason: error.message))
                try await discard(index)
            case .stale: try await discard(index)
            }
        }
    }
}

extension FilePlan {
    fileprivate func stored(as source: SourceID, _ new: [TaskID], _ manifest: ChunkManifest?) -> FileCutter.Stored {
        let report = manifest?.source
        return FileCutter.Stored(
            source: source,
            name: before.flatMap { $0.source.state == .failed ? nil : $0.source.filename } ?? request.file.filename,
            tasks: tasks(with: new, manifest), newTasks: Set(new),
            warnings: warnings + (report?.problems ?? []))
    }
}
