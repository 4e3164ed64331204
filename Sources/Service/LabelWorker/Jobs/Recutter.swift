import FileHashing
import Foundation
import LabelServices
import LabelStore
package import Logging
package import MediaStorage
import QuorumCore
package import ServiceRecords

/// What `quorum recut` writes and reports.
package enum RecutOutput {
    /// The levels of one chunk. The command prints a JSON array with one for each stem.
    package struct Levels: Codable, Sendable {
        package let peakDBFS: Double
        package let rmsDBFS: Double

        package init(peakDBFS: Double, rmsDBFS: Double) {
            self.peakDBFS = peakDBFS
            self.rmsDBFS = rmsDBFS
        }
    }

    /// The chunks' file names, without `.flac` and `.peaks.json`.
    package static let stems = ["before", "after"]
}

/// Writes two adjacent chunks again with another cut between them. A child process decodes them, like all media.
package struct Recutter: Sendable {
    private static let failure = DomainError(
        .failed, "The chunks could not be written again; ask the operator to check the log.")

    private let data: DataDirectory
    private let media: any MediaStore
    private let runner: ChildProcessRunner
    private let logger: Logger

    package init(_ settings: WorkerSettings, data: DataDirectory, media: any MediaStore, logger: Logger) {
        self.data = data
        self.media = media
        self.logger = logger
        runner = ChildProcessRunner(settings, data: data, logger: logger)
    }

    /// Stores the new chunks' files, and calls `record` with their spans. The files are removed again if `record`
    /// returns nil or reports a conflict. After other errors it may have committed, so they are left to the sweep.
    package func withChunks<Value>(
        _ first: AudioSpan, _ second: AudioSpan, cutAt sample: Int64, of source: SourceID,
        record: ((before: AudioSpan, after: AudioSpan)) async throws -> Value?
    ) async throws -> Value? {
        let prefix = MediaKey.newChunkFolder(of: source)
        let (levels, hashes) = try await write([first, second], firstLength: sample - first.startSample, to: prefix)
        // Measured from the old cut, because the source's timeline may have gaps elsewhere in the chunks.
        let shift = Double(sample - second.startSample) / Double(second.sampleRate)
        let time = (((shift < 0 ? first.end : second.start) + shift) * 1e6).rounded() / 1e6
        var before = AudioSpan(
            sampleRate: first.sampleRate, startSample: first.startSample, endSample: sample, start: first.start,
            end: time, cut: .pause, confidence: 1, mediaKey: "\(prefix)/\(RecutOutput.stems[0]).flac",
            peakDBFS: levels[0].peakDBFS, rmsDBFS: levels[0].rmsDBFS, channel: first.channel)
        var after = AudioSpan(
            sampleRate: second.sampleRate, startSample: sample, endSample: second.endSample, start: time,
            end: second.end, cut: second.cut, confidence: second.confidence,
            mediaKey: "\(prefix)/\(RecutOutput.stems[1]).flac", peakDBFS: levels[1].peakDBFS,
            rmsDBFS: levels[1].rmsDBFS, channel: second.channel
        )
        before.sha256 = hashes[0]
        after.sha256 = hashes[1]
        do {
            if let value = try await record((before, after)) { return value }
        } catch let error as StoreError where error.code == .conflict || error.code == .notFound {
            try? await media.removeAll(MediaKey.chunk(prefix) + "/")
            throw error
        }
        try? await media.removeAll(MediaKey.chunk(prefix) + "/")
        return nil
    }

    private func write(_ spans: [AudioSpan], firstLength: Int64, to prefix: String) async throws -> (
        levels: [RecutOutput.Levels], hashes: [String]
    ) {
        try await data.withScratchFolder(for: "cut") { folder in
            var inputs: [String] = []
            for (span, stem) in zip(spans, RecutOutput.stems) {
                inputs.append(try await media.localPath(of: span, downloadingTo: "\(folder)/\(stem).flac"))
            }
            // The new chunks get hashes of their own, which must not vouch for damaged audio.
            for (span, path) in zip(spans, inputs) where span.sha256 != nil {
                guard try await blocking({ try FileSHA256(path: path).hexadecimal }) != span.sha256 else { continue }
                logger.error("A chunk's file is damaged", metadata: ["key": "\(span.mediaKey)"])
                throw Self.failure
            }
            let total = spans.reduce(0) { $0 + $1.endSample - $1.startSample }
            let levels: [RecutOutput.Levels]
            do {
                levels = try await runner.run(
                    .recut(inputs, first: firstLength, second: total - firstLength, to: folder + "/out"), in: folder)
            } catch let failure as CommandFailure {
                throw DomainError(failure, serviceFailure: Self.failure.message)
            }
            let hashes = try await blocking {
                try RecutOutput.stems.map { try FileSHA256(path: "\(folder)/out/\($0).flac").hexadecimal }
            }
            try await media.putFolder(folder + "/out", as: MediaKey.chunk(prefix), last: RecutOutput.stems[1] + ".flac")
            return (levels, hashes)
        }
    }
}
