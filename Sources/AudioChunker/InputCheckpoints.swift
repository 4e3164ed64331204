import DurableFiles
import Foundation

/// Marker files that record which inputs are finished, so that an interrupted run can resume.
struct InputCheckpoints: Sendable {
    /// The output folder name of each input.
    let folders: [String]
    /// For each input that is a caption file, the name of its recording.
    let recordings: [String?]
    private let chunker: Chunker
    private let inputs: [ChunkInput]
    private let stagingPath: String
    private let previousRunFolders: [String]

    init(_ chunker: Chunker, _ inputs: [ChunkInput], _ output: StagedFolder) {
        self.chunker = chunker
        self.inputs = inputs
        folders = Chunker.folderNames(inputs)
        recordings = inputs.recordings
        stagingPath = output.path
        previousRunFolders = output.leftovers
    }

    func path(of index: Int) -> String { "\(stagingPath)/\(folders[index])" }

    /// Records that an input is finished.
    func mark(_ index: Int, sha256: String) throws(ChunkingError) {
        try writeFile(markPath(index, in: stagingPath), Data(key(of: index, sha256: sha256).utf8))
    }

    var hasFinishedInputs: Bool {
        folders.indices.contains { FileManager.default.fileExists(atPath: markPath($0, in: stagingPath)) }
    }

    func removeMarks() {
        for index in folders.indices { try? FileManager.default.removeItem(atPath: markPath(index, in: stagingPath)) }
    }

    /// Moves finished output from earlier runs into this run's folder, if the settings and content are unchanged.
    func resume(_ cancellation: Cancellation) {
        for folder in previousRunFolders {
            for index in folders.indices {
                guard let mark = FileManager.default.contents(atPath: markPath(index, in: folder)),
                    let sha256 = try? SourceSniffer(inputs[index]).digest(cancellation),
                    mark == Data(key(of: index, sha256: sha256).utf8),
                    rename("\(folder)/\(folders[index])", path(of: index)) == 0
                else { continue }
                try? mark.write(to: URL(fileURLWithPath: markPath(index, in: stagingPath)))
            }
        }
    }

    /// Returns an input's manifest, or nil if it is not finished.
    func manifest(of index: Int) -> ChunkManifest? {
        guard FileManager.default.fileExists(atPath: markPath(index, in: stagingPath)) else { return nil }
        return try? ChunkManifest.read(directory: path(of: index))
    }

    private func markPath(_ index: Int, in folder: String) -> String { "\(folder)/.\(folders[index]).finished" }

    /// The cache key of an input's output.
    private func key(of index: Int, sha256: String) -> String {
        let detector = if case .silero = chunker.detector { "silero" } else { "energy" }
        // The first part is the version of the key.
        let parts: [Any?] = [
            "3", chunker.settings, chunker.passages, chunker.format, detector, chunker.writesProbabilities,
            chunker.stream, chunker.channels, chunker.depth, chunker.dropSilence, chunker.column, chunker.encoding,
            chunker.rate, chunker.language, chunker.readsPairs, inputs[index].name, inputs[index].kind,
            inputs[index].cutting, chunker.prefersSpeech, recordings[index], sha256,
        ]
        return parts.map { $0.map { String(describing: $0) } ?? "-" }.joined(separator: "\n") + "\n"
    }
}
