import Foundation
import LabelServices
import Logging
import MediaStorage
import ModelClient
import Publishing
import QuorumCore
import ServiceRecords

/// Gives a model the audio of a project's chunks. A child process decodes them, like all media.
struct StoredAudio: ModelAudio {
    private let data: DataDirectory
    private let media: any MediaStore
    private let runner: ChildProcessRunner
    private let quorumURL: String
    private let token: Secret

    /// - Parameter token: Lets the model's server download the tasks that it is answering.
    init(_ runner: ChildProcessRunner, data: DataDirectory, media: any MediaStore, quorumURL: String?, token: Secret) {
        self.media = media
        self.quorumURL = quorumURL ?? ""
        self.token = token
        self.data = data
        self.runner = runner
    }

    func wav(of chunks: [AudioSpan]) async throws -> [UInt8] {
        try await data.withScratchFolder(for: "window") { folder in
            var inputs: [String] = []
            for (index, chunk) in chunks.enumerated() {
                do {
                    inputs.append(try await media.localPath(of: chunk, downloadingTo: "\(folder)/\(index).flac"))
                } catch let error as MediaError where error.code == .missing {
                    throw ModelError(.unreadableAudio, detail: "its file is missing")
                }
            }
            let output = folder + "/window.wav"
            do {
                try await runner.run(.joinChunks(inputs, to: output), in: folder)
            } catch let failure as CommandFailure {
                // A full disk says nothing about the audio, so it must not count against the task.
                if failure.blame == .diskFull { throw DomainError.diskFull }
                throw ModelError(.unreadableAudio, detail: "its file is missing or damaged")
            }
            return try await blocking { try [UInt8](Data(contentsOf: URL(filePath: output))) }
        }
    }

    func peaks(of chunk: AudioSpan) async throws -> [UInt8]? {
        try await media.bytes(of: MediaKey.chunk(chunk.peaksKey))
    }

    func picture(_ key: String) async throws -> [UInt8]? {
        try await data.withScratchFolder(for: "picture") { try await media.bytes(of: key, downloadingTo: $0 + "/file") }
    }

    /// The token is in the query, which is not logged. The file's name is unique, because Label Studio's SDK caches
    /// downloads by their name and only 32 bits of the URL's hash.
    func url(of item: ModelItem) -> String {
        "\(quorumURL)/api/v1/model-audio/\(item.id)/\(item.id).flac?token=\(token.text)"
    }
}
