import AudioFeatures
import AudioMeasures
package import DataMeasures
package import DatasetReader
package import Exporter
import Foundation
package import MediaStorage
import QuorumCore
import Synchronization

/// Decodes the recordings of tasks from their media store, and remembers those that cannot be read.
///
/// Remote recordings are downloaded into memory shortly before they are needed. `read` blocks while it waits for one,
/// so it must not run on the cooperative pool.
package final class StoredRecordings: AudioReading {
    private struct State {
        /// The keys whose download has not started, in the order that checks read them.
        var upcoming: ArraySlice<String>
        var downloads: [String: AwaitedTask<Recording>] = [:]
        var isCancelled = false
        var storageError: (any Error)?
        var unreadable: [String] = []
    }

    private static let maxPrefetched = 8

    /// What the paths of the recordings start with.
    package let folder: String
    let media: any MediaStore
    private let state: Mutex<State>

    init(_ keys: [String], in media: any MediaStore) {
        state = Mutex(State(upcoming: keys[...]))
        self.media = media
        folder = "\(media.name)/\(MediaKey.media.dropLast())"
    }

    package convenience init(of version: VersionTable, in media: any MediaStore) {
        self.init(version.splits.flatMap { version.mediaKeys[$0.split] ?? [] }.compactMap { $0 }, in: media)
    }

    /// The paths of the recordings that were missing or could not be decoded.
    var unreadable: [String] { state.withLock { $0.unreadable }.sorted() }

    /// The key of a recording; nil for a path outside the store.
    func key(of path: String) -> String? {
        path.hasPrefix(folder + "/") ? String(path.utf8.dropFirst(folder.utf8.count + 1)) : nil
    }

    /// Says which recordings are read next, so that no others are downloaded.
    func expect(_ keys: [String]) { state.withLock { $0.upcoming = keys[...] } }

    /// Skips the remaining recordings.
    func cancel() { state.withLock { $0.isCancelled = true } }

    /// Throws if recordings were skipped, because the storage failed or reading was cancelled.
    package func checkComplete() throws {
        let (isCancelled, error) = state.withLock { ($0.isCancelled, $0.storageError) }
        if isCancelled { throw CancellationError() }
        if let error { throw error }
    }

    package func read(_ recording: Recording, _ body: (AudioBlock) -> Void) throws(DatasetError) {
        guard case .file(let path) = recording, let key = key(of: path) else {
            return try AudioFileReader().read(recording, body)
        }
        do {
            try checkComplete()
            let content: Recording = media.isRemote ? try download(key) : recording
            try ChunkReader().read(content, body)
        } catch {
            state.withLock { state in
                if error is DatasetError || (error as? MediaError)?.code == .missing {
                    state.unreadable.append(path)
                } else if state.storageError == nil {
                    state.storageError = error
                }
            }
            throw DatasetError("unreadable", path, "\(error)")
        }
    }

    /// Waits for one recording, after starting the downloads up to it and a few beyond.
    private func download(_ key: String) throws -> Recording {
        let download = state.withLock { state in
            while state.downloads[key] == nil || state.downloads.count < Self.maxPrefetched,
                let next = state.upcoming.popFirst()
            {
                state.downloads[next] = startDownload(next)
            }
            return state.downloads.removeValue(forKey: key)
        }
        return try (download ?? startDownload(key)).wait()
    }

    private func startDownload(_ key: String) -> AwaitedTask<Recording> {
        AwaitedTask { [media] in
            switch try await media.content(of: MediaKey.chunk(key)) {
            case .file(let path): .file(path)
            case .stream(let stream): .bytes(try await stream.collect())
            }
        }
    }
}

/// Decodes stored chunks. Most are short FLAC files, which FFmpeg is slow to open.
private struct ChunkReader: AudioReading {
    /// Longer recordings are streamed by FFmpeg, so that memory does not grow with them.
    private static let maxSamples = 1 << 21
    private static let maxBytes = 3 * maxSamples
    /// Short enough to stay in the processor's cache while it is measured.
    private static let blockLength = 1 << 14

    func read(_ recording: Recording, _ body: (AudioBlock) -> Void) throws(DatasetError) {
        guard let waveform = Self.decodeWhole(recording) else { return try AudioFileReader().read(recording, body) }
        for start in stride(from: 0, to: waveform.samples.count, by: Self.blockLength) {
            let samples = Array(waveform.samples[start...].prefix(Self.blockLength))
            body(AudioBlock(samples: samples, channels: 1, rate: waveform.sampleRate))
        }
    }

    private static func decodeWhole(_ recording: Recording) -> Waveform? {
        func decode(_ bytes: UnsafeRawBufferPointer) -> Waveform? {
            Waveform(monoFLAC: bytes, maxSamples: maxSamples)
        }
        switch recording {
        case .bytes(let bytes): return bytes.withUnsafeBytes(decode)
        case .section: return nil
        case .file(let path):
            var status = stat()
            guard stat(path, &status) == 0, (1...maxBytes).contains(status.st_size) else { return nil }
            return FileManager.default.contents(atPath: path)?.withUnsafeBytes(decode)
        }
    }
}
