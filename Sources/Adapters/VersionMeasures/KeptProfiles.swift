import AudioAnalysis
import CoreAlgorithms
import DataMeasures
import DatasetReader
import Exporter
import Foundation
import LabelStore
import MediaStorage
import QuorumCore
import Synchronization

/// Reads a version's recordings, and keeps their profiles in the database.
///
/// Profiles only save time. If one cannot be loaded or stored, its recording is decoded, which reports any real fault.
/// All methods block, so they must not run on the cooperative pool.
final class KeptProfiles: ProfileKeeping {
    private struct Chunk {
        let path: String
        let task: TaskID
        let stamp: String
    }

    private static let maxRequests = 16

    private let recordings: StoredRecordings
    private let store: LabelStore
    private let threads: Int
    private let tasksByKey: [String: TaskID]
    /// The chunks of the current batch.
    private let batch = Mutex<[Chunk]>([])

    init(of version: VersionTable, reading recordings: StoredRecordings, in store: LabelStore, threads: Int) {
        self.recordings = recordings
        self.store = store
        self.threads = threads
        tasksByKey = version.splits.reduce(into: [:]) { tasks, each in
            for case (let key?, let task) in zip(version.mediaKeys[each.split] ?? [], version.tasks[each.split] ?? []) {
                tasks[key] = task
            }
        }
    }

    func read(_ recording: Recording, _ body: (AudioBlock) -> Void) throws(DatasetError) {
        try recordings.read(recording, body)
    }

    func keptProfiles(of paths: [String]) -> [String: AudioProfile] {
        let chunks = (try? identify(paths)) ?? []
        batch.withLock { $0 = chunks }
        let rows = try? AwaitedTask { [store] in try await store.sources.profiles(of: chunks.map(\.task)) }.wait()
        let rowsByTask = Dictionary(uniqueKeysWithValues: (rows ?? []).map { ($0.task, $0) })
        var kept: [String: AudioProfile] = [:]
        for chunk in chunks {
            guard let row = rowsByTask[chunk.task], row.stamp == chunk.stamp else { continue }
            kept[chunk.path] = Data(base64Encoded: row.encoded)?.withUnsafeBytes { AudioProfile(bytes: $0) }
        }
        recordings.expect(paths.filter { kept[$0] == nil }.compactMap(recordings.key))
        return kept
    }

    func keep(_ profiles: [String: AudioProfile]) {
        let rows = batch.withLock { $0 }.compactMap { chunk in
            profiles[chunk.path].map {
                ChunkProfile(task: chunk.task, stamp: chunk.stamp, encoded: Data($0.bytes).base64EncodedString())
            }
        }
        try? AwaitedTask { [store] in try await store.sources.keep(rows) }.wait()
    }

    /// Stamps each chunk with the checksum of its file, or with its entity tag if that saves a download.
    private func identify(_ paths: [String]) throws -> [Chunk] {
        try recordings.checkComplete()
        let files = paths.compactMap { path in recordings.key(of: path).map { (path: path, key: $0) } }
        let contents =
            recordings.media.isRemote
            ? try entityTags(of: files.map(\.key))
            : parallelMap(files.count, threads: threads) { Self.checksum(ofFile: files[$0].path) }
        return zip(files, contents).compactMap { file, content in
            guard let content, !content.isEmpty, let task = tasksByKey[file.key] else { return nil }
            return Chunk(path: file.path, task: task, stamp: "\(AudioProfile.revision) \(content)")
        }
    }

    /// It only has to notice that one chunk's file has changed. SHA-256 would take as long as the rest of the gate.
    private static func checksum(ofFile path: String) -> String? {
        FileManager.default.contents(atPath: path)?.withUnsafeBytes { String(ByteHash.hash($0, seed: 0), radix: 16) }
    }

    private func entityTags(of keys: [String]) throws -> [String?] {
        try stride(from: 0, to: keys.count, by: Self.maxRequests).flatMap { start in
            try recordings.checkComplete()
            let requests = keys[start...].prefix(Self.maxRequests).map { key in
                AwaitedTask { [recordings] in try await recordings.media.entry(MediaKey.chunk(key))?.tag }
            }
            return try requests.map { try $0.wait() }
        }
    }
}
