import DurableFiles
import Foundation
import QuorumCore
import Synchronization

extension Chunker {
    /// The synchronous implementation of `chunk`, which blocks the calling thread.
    ///
    /// Output goes to a staging folder, which `publish` turns into `directory` once everything is written.
    func chunkBlocking(
        _ inputs: [ChunkInput], into directory: String, cancellation: Cancellation,
        progress: @escaping @Sendable (Double) -> Void
    ) throws(ChunkingError) -> [SourceReport] {
        let output = try writing { () throws(FileError) in try StagedFolder(for: directory) }
        guard inputs.count > 1 else {
            guard let input = inputs.first else {
                throw ChunkingError(
                    .invalidSettings, path: directory, "there is nothing to cut", remedy: "name at least one file")
            }
            let job = SourceJob(
                chunker: self, input: input, folder: output.path, pathPrefix: "", workers: workers,
                cancellation: cancellation, progress: progress)
            output.removeLeftovers()
            let report = try job.run().source
            try writing { () throws(FileError) in try output.publish() }
            return [report]
        }
        let checkpoints = InputCheckpoints(self, inputs, output)
        checkpoints.resume(cancellation)
        do {
            let manifests = try chunkConcurrently(inputs, checkpoints, cancellation, progress)
            var lines = Data()
            for manifest in manifests { lines.append(manifest.chunks.jsonLines()) }
            try writeFile("\(output.path)/\(ChunkManifest.chunksFile)", lines)
            checkpoints.removeMarks()
            try writing { () throws(FileError) in try output.publish() }
            return manifests.map(\.source)
        } catch {
            // Leave the staging folder behind, so that the next run can reuse the finished inputs.
            output.keepsWork = checkpoints.hasFinishedInputs
            throw error
        }
    }

    /// Chunks each unfinished input into its own subfolder, and returns all manifests in input order.
    private func chunkConcurrently(
        _ inputs: [ChunkInput], _ checkpoints: InputCheckpoints, _ cancellation: Cancellation,
        _ progress: @escaping @Sendable (Double) -> Void
    ) throws(ChunkingError) -> [ChunkManifest] {
        let fractions = Mutex([Double](repeating: 0, count: inputs.count))
        let results = Mutex([Result<ChunkManifest, ChunkingError>?](repeating: nil, count: inputs.count))
        let nextInput = Atomic(0)
        DispatchQueue.concurrentPerform(iterations: min(workers, inputs.count)) { _ in
            while true {
                let index = nextInput.wrappingAdd(1, ordering: .relaxed).oldValue
                guard index < inputs.count else { return }
                let result = Result { () throws(ChunkingError) in
                    if let manifest = checkpoints.manifest(of: index) { return manifest }
                    let folder = checkpoints.path(of: index)
                    // Remove any output of an earlier failed attempt.
                    try? FileManager.default.removeItem(atPath: folder)
                    try makeFolder(folder)
                    let manifest = try SourceJob(
                        chunker: self, input: inputs[index], folder: folder,
                        pathPrefix: checkpoints.folders[index] + "/", workers: max(1, workers / inputs.count),
                        recording: checkpoints.recordings[index], cancellation: cancellation
                    ) { fraction in
                        let fractionSum = fractions.withLock {
                            $0[index] = fraction
                            return $0.reduce(0, +)
                        }
                        progress(fractionSum / Double(inputs.count))
                    }.run()
                    try checkpoints.mark(index, sha256: manifest.source.sha256)
                    return manifest
                }
                results.withLock { $0[index] = result }
                // After a failure, no thread starts another input.
                if case .failure = result { nextInput.store(inputs.count, ordering: .relaxed) }
            }
        }
        let done = results.withLock { $0 }.compactMap(\.self)
        for case .failure(let error) in done { throw error }
        return try done.map { (result) throws(ChunkingError) in try result.get() }
    }

    /// Returns a unique, sanitised folder name for each input.
    static func folderNames(_ inputs: [ChunkInput]) -> [String] {
        var taken: Set<String> = [ChunkManifest.chunksFile]
        return inputs.map { input in
            let sanitised = String(input.name.map { $0 == "/" || $0 == "\0" ? "_" : $0 })
            let stem = sanitised.isEmpty || sanitised.hasPrefix(".") ? "_" + sanitised : sanitised
            var name = stem
            var number = 2
            while !taken.insert(name).inserted {
                name = "\(stem)-\(number)"
                number += 1
            }
            return name
        }
    }
}

private func makeFolder(_ path: String) throws(ChunkingError) {
    do {
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: false)
    } catch {
        throw ChunkingError(
            .unwritable, path: path, "it can't be created (\(error.localizedDescription))",
            remedy: "check that the disk has free space", isDiskFull: SystemError.isDiskFull(error))
    }
}
