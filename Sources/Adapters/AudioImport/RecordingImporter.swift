import AudioChunker
import CoreAlgorithms
import FileHashing
import Foundation
package import Importer
import LabelServices
package import LabelStore
import LabelWorker
import MediaStorage
package import QuorumCore
package import ServiceRecords

/// Adds an import's recordings to the database and the media storage of a data folder. No server has to run.
package struct RecordingImporter: RecordingStore {
    /// The most files and bytes that are cut and stored together, and the most segments in a transaction. One file may
    /// have more.
    private static let batchLimits = (files: 256, bytes: Int64(256 << 20), segments: 2000)

    let store: LabelStore
    let data: DataDirectory
    let environment: [String: String]

    /// - Parameter environment: Has the credentials of remote storage, which is opened only when it is needed.
    package init(store: LabelStore, dataFolder: String, environment: [String: String]) {
        self.store = store
        data = DataDirectory(path: dataFolder)
        self.environment = environment
    }

    package func add(
        _ recordings: [NewRecording], to project: Project, by actor: UserID?
    ) async throws -> [RecordingOutcome] {
        guard !recordings.isEmpty else { return [] }
        var outcomes = [RecordingOutcome?](repeating: nil, count: recordings.count)
        var files: [SharedFile] = []
        var positions: [SharedFile.Key: Int] = [:]
        let digests = try await blocking {
            parallelMap(recordings.count, threads: FileCutter.threads) { index in
                Result { try recordings[index].digest() }
            }
        }
        for (index, recording) in recordings.enumerated() {
            do {
                let digest = try digests[index].get()
                let key = SharedFile.Key(sha256: digest.hexadecimal, hasSegments: recording.segments != nil)
                let position = positions[key, default: files.count]
                if position == files.count { files.append(SharedFile(recording, digest, in: project.id)) }
                positions[key] = position
                try files[position].add(recording, index: index)
            } catch let refusal as FileCutter.Refusal {
                outcomes[index] = .refused(name: recording.name, reason: refusal.reason)
            }
        }
        try await withCutter(project, actor) { cutter in
            for batch in Self.batches(of: files.filter { !$0.members.isEmpty }) {
                try Task.checkCancellation()
                for (file, result) in zip(batch, try await cutter.perform(batch.map(\.request))) {
                    for (index, outcome) in file.outcomes(result) { outcomes[index] = outcome }
                }
            }
        }
        return outcomes.compactMap(\.self)
    }

    package func recut(
        _ id: SourceID, at segments: [Cutting.Segment], splitsChannels: Bool?, in project: Project, by actor: UserID?
    ) async throws -> [TaskID?] {
        let source = try await store.sources.source(id)
        guard source.state != .failed else {
            throw StoreError(.conflict, "\"\(source.filename)\" could not be read; upload it again.")
        }
        // Speakers who share all channels keep the mix anyway.
        let hasSpeakers = Set(segments.compactMap(\.details.speaker)).count > 1
        let file = NewSource(
            project: project.id, filename: source.filename, sha256: source.sha256, bytes: source.bytes,
            details: source.details,
            cutting: Cutting(
                kind: .segments, splitsChannels: splitsChannels ?? (source.cutting.splitsChannels || hasSpeakers)))
        let request = FileRequest(path: nil, file: file, segments: segments, isExact: true)
        switch try await withCutter(project, actor, { try await $0.perform([request])[0] }) {
        case .success(let stored): return stored.tasks
        case .failure(let refusal):
            let namesFile = refusal.reason.text.contains("\"\(source.filename)\"")
            throw StoreError(.conflict, namesFile ? refusal.reason : "\(source.filename): \(refusal.reason)")
        }
    }

    package func durations(ofFiles paths: [String]) async throws -> [Double?] {
        guard !paths.isEmpty else { return [] }
        return try await blocking {
            parallelMap(paths.count, threads: FileCutter.threads) { try? SampleReader.duration(ofFile: paths[$0]) }
        }
    }

    private func withCutter<Value>(
        _ project: Project, _ actor: UserID?, _ body: (FileCutter) async throws -> Value
    ) async throws -> Value {
        try await withPreparedMedia { media in
            try await body(FileCutter(store: store, data: data, media: media, project: project, actor: actor))
        }
    }

    func withPreparedMedia<Value>(_ body: (any MediaStore) async throws -> Value) async throws -> Value {
        try await store.withMedia(dataFolder: data.path, environment: environment) { media in
            // With PostgreSQL, nothing else has shown that this is the folder in which the server looks for files.
            if !media.isRemote, !FileManager.default.fileExists(atPath: data.database) { try data.check() }
            try data.prepare()
            return try await body(media)
        }
    }

    private static func batches(of files: [SharedFile]) -> [[SharedFile]] {
        var batches: [[SharedFile]] = []
        var (sha256s, bytes, segments): (Set<String>, Int64, Int) = ([], 0, 0)
        for file in files {
            let request = file.request
            if batches.isEmpty || sha256s.count >= batchLimits.files || bytes >= batchLimits.bytes
                || segments >= batchLimits.segments || sha256s.contains(request.file.sha256)
            {
                batches.append([])
                (sha256s, bytes, segments) = ([], 0, 0)
            }
            batches[batches.count - 1].append(file)
            sha256s.insert(request.file.sha256)
            bytes += request.file.bytes
            segments += request.segments?.count ?? 0
        }
        return batches
    }
}

/// The recordings of an import that have the same bytes. They become one source, which is decoded once.
private struct SharedFile {
    struct Key: Hashable {
        let sha256: String
        let hasSegments: Bool
    }

    private(set) var request: FileRequest
    /// Each recording's index and name, and the positions of its segments in the request.
    private(set) var members: [(index: Int, name: String, positions: [Int])] = []
    private var positions: [Cutting.Segment: Int] = [:]
    private var items: Set<String> = []

    init(_ first: NewRecording, _ digest: FileSHA256, in project: ProjectID) {
        let file = NewSource(
            project: project, filename: first.name, sha256: digest.hexadecimal, bytes: digest.byteCount,
            details: first.details, cutting: first.cutting)
        request = FileRequest(path: first.path, file: file, clip: first.clip, segments: first.segments.map { _ in [] })
    }

    mutating func add(_ recording: NewRecording, index: Int) throws(FileCutter.Refusal) {
        var segments = recording.segments ?? []
        // The source has only the first recording's group.
        if recording.details.group != request.file.details.group {
            for index in segments.indices where segments[index].details.group == nil {
                segments[index].details.group = recording.details.group
            }
        }
        var newItems: Set<String> = []
        for item in Set(segments).filter({ positions[$0] == nil }).compactMap(\.details.item) {
            guard !items.contains(item), newItems.insert(item).inserted else {
                throw FileCutter.Refusal(reason: "two of its segments have the ID \"\(item)\"; give each its own")
            }
        }
        items.formUnion(newItems)
        let own = segments.map { segment in
            if let position = positions[segment] { return position }
            let position = request.segments?.count ?? 0
            request.segments?.append(segment)
            positions[segment] = position
            return position
        }
        members.append((index, recording.name, own))
    }

    func outcomes(_ result: FileCutter.Outcome) -> [(index: Int, RecordingOutcome)] {
        var unreported = (try? result.get().newTasks) ?? []
        return members.map { index, name, positions in
            switch result {
            case .failure(let refusal): return (index, .refused(name: name, reason: refusal.reason))
            case .success(let stored):
                let tasks = request.segments == nil ? stored.tasks : positions.map { stored.tasks[$0] }
                let recording = StoredRecording(
                    source: stored.source, tasks: tasks,
                    newTasks: tasks.count { $0.flatMap { unreported.remove($0) } != nil },
                    copyOf: stored.name == name ? nil : stored.name, warnings: stored.warnings)
                return (index, .stored(recording))
            }
        }
    }
}

extension NewRecording {
    /// Its chunks, if they are known without listening to it.
    fileprivate var segments: [Cutting.Segment]? {
        switch cutting.places {
        case .segments(let segments): segments
        case .whole where !cutting.splitsChannels: [Cutting.Segment(start: 0, end: nil, details: clip)]
        case .whole, .pauses, .lines: nil
        }
    }

    fileprivate func digest() throws(FileCutter.Refusal) -> FileSHA256 {
        var status = stat()
        guard stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFREG else {
            throw FileCutter.Refusal(reason: "there is no such file; check its path")
        }
        guard status.st_size > 0 else {
            throw FileCutter.Refusal(reason: "it is empty (0 bytes); check that it was copied completely")
        }
        do {
            return try FileSHA256(path: path)
        } catch {
            throw FileCutter.Refusal(reason: "it cannot be read: \(error); check its permissions")
        }
    }
}
