import AudioMeasures
import DataMeasures
import DatasetReader
import Dispatch
import Exporter
import MediaStorage
import QuorumCore
import Synchronization

/// Decodes the recordings of tasks from their media store, and remembers those that cannot be read.
///
/// Remote recordings are downloaded into memory shortly before they are needed. `read` blocks while it waits for one,
/// so it must not run on the cooperative pool.
final class StoredRecordings: AudioReading {
    private struct State {
        /// The number of `keys` whose download has started.
        var started = 0
        var downloads: [String: Download] = [:]
        var isCancelled = false
        var storageError: (any Error)?
        var unreadable: [String] = []
    }

    private static let maxPrefetched = 8

    /// What the paths of the recordings start with.
    let folder: String
    private let media: any MediaStore
    /// The recordings in the order that checks read them.
    private let keys: [String]
    private let state = Mutex(State())

    init(_ keys: [String], in media: any MediaStore) {
        self.keys = keys
        self.media = media
        folder = "\(media.name)/\(MediaKey.media.dropLast())"
    }

    convenience init(of version: VersionTable, in media: any MediaStore) {
        self.init(version.splits.flatMap { version.mediaKeys[$0.split] ?? [] }.compactMap { $0 }, in: media)
    }

    /// The paths of the recordings that were missing or could not be decoded.
    var unreadable: [String] { state.withLock { $0.unreadable }.sorted() }

    /// Skips the remaining recordings.
    func cancel() { state.withLock { $0.isCancelled = true } }

    /// Throws if recordings were skipped, because the storage failed or reading was cancelled.
    func checkComplete() throws {
        let (isCancelled, error) = state.withLock { ($0.isCancelled, $0.storageError) }
        if isCancelled { throw CancellationError() }
        if let error { throw error }
    }

    func read(_ recording: Recording, _ body: (AudioBlock) -> Void) throws(MeasureError) {
        guard case .file(let path) = recording, path.hasPrefix(folder + "/") else {
            return try AudioFileReader().read(recording, body)
        }
        do {
            try checkComplete()
            let content: Recording = media.isRemote ? try download(String(path.dropFirst(folder.count + 1))) : recording
            try AudioFileReader().read(content, body)
        } catch {
            state.withLock { state in
                if error is MeasureError || (error as? MediaError)?.code == .missing {
                    state.unreadable.append(path)
                } else if state.storageError == nil {
                    state.storageError = error
                }
            }
            throw MeasureError("unreadable", path, "\(error)")
        }
    }

    /// Waits for one recording, after starting the downloads up to it and a few beyond.
    private func download(_ key: String) throws -> Recording {
        let download = state.withLock { state in
            while state.started < keys.count, state.downloads[key] == nil || state.downloads.count < Self.maxPrefetched
            {
                state.downloads[keys[state.started]] = Download(keys[state.started], from: media)
                state.started += 1
            }
            return state.downloads.removeValue(forKey: key)
        }
        return try (download ?? Download(key, from: media)).wait()
    }
}

/// A download that a thread can wait for, once.
private final class Download: Sendable {
    private let finished = DispatchSemaphore(value: 0)
    private let result = Mutex<Result<Recording, any Error>>(.failure(CancellationError()))

    init(_ key: String, from media: any MediaStore) {
        Task.detached { [self] in
            do {
                let recording: Recording =
                    switch try await media.content(of: MediaKey.chunk(key)) {
                    case .file(let path): .file(path)
                    case .stream(let stream): .bytes(try await stream.collect())
                    }
                result.withLock { $0 = .success(recording) }
            } catch {
                result.withLock { $0 = .failure(error) }
            }
            finished.signal()
        }
    }

    func wait() throws -> Recording {
        finished.wait()
        return try result.withLock { $0 }.get()
    }
}
