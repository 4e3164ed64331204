import Foundation
import LabelServices
package import LabelStore
package import MediaStorage
import ModelClient
package import ModelRuntime
import Publishing
package import QuorumCore
package import ServiceRecords

/// The Whisper models that a project can use: those of this machine, and those that it has trained.
package struct SpeechModels: Sendable {
    private let settings: WorkerSettings
    private let store: LabelStore
    private let media: any MediaStore

    package init(_ settings: WorkerSettings, store: LabelStore, media: any MediaStore) {
        self.settings = settings
        self.store = store
        self.media = media
    }

    /// The models that all projects share.
    package var shared: [LocalWhisper] { LocalWhisper.offered(in: settings.whisperModels) }

    /// The trainings whose models exist, newest first.
    package func trained(in project: ProjectID) async throws -> [Training] {
        try await store.trainings.all(in: project).filter { $0.model != nil }
    }

    package func names(in project: ProjectID) async throws -> [String] {
        try await shared.map(\.name) + trained(in: project).compactMap(\.model)
    }

    /// The model that writes the project's suggestions, or else the newest that training has improved, or else one that
    /// suits this machine.
    package func preferredName(in project: ProjectID) async throws -> String {
        let names = try await names(in: project)
        if let model = try await store.models.model(of: project)?.settings, model.isLocal, names.contains(model.name) {
            return model.name
        }
        let improved = try await trained(in: project).first { try $0.decodedResult()?.outcome == .better }
        if let model = improved?.model { return model }
        return await GPUCheck.shared.hasGPU ? "openai/whisper-small" : "openai/whisper-tiny"
    }

    /// The names and sizes of a trained model's files, sorted by name.
    ///
    /// - Throws: `DomainError` if a recorded file is missing or has another size.
    package func files(of training: Training) async throws -> [(path: String, bytes: Int64)] {
        let prefix = MediaKey.model(of: training.job) + "/"
        let stored = try await media.entries(under: prefix).map { (String($0.key.dropFirst(prefix.count)), $0.bytes) }
        let recorded = try await store.trainings.files(of: training.job.id)
        guard recorded.allSatisfy({ file in stored.contains { $0 == (file.name, file.bytes) } }) else {
            throw DomainError.conflict(Self.damage)
        }
        return recorded.isEmpty ? stored : recorded.map { ($0.name, $0.bytes) }
    }

    /// Returns the code of the language that a model was trained for, or nil if it learned several.
    package func language(of training: Training) async throws -> String? {
        let key = MediaKey.model(of: training.job) + "/generation_config.json"
        let generation = try await media.bytes(of: key).flatMap { JSONTree(String(decoding: $0, as: UTF8.self)) }
        return generation?["is_multilingual"] == .bool(false) ? "en" : generation?["language"]?.text
    }

    private static let damage: Message =
        "The model's files are missing or damaged; ask the operator to take them from a backup, or train again."

    /// Where a model comes from. Two origins are equal if they have the same weights.
    enum Origin: Hashable {
        case shared(LocalWhisper)
        case trained(name: String, prefix: String, files: [String])
    }

    /// - Throws: `CommandFailure` if there is no such model.
    func origin(of name: String, in project: ProjectID) async throws -> Origin {
        if let model = LocalWhisper.named(name, in: settings.whisperModels) { return .shared(model) }
        guard let training = try await trained(in: project).first(where: { $0.model == name }) else {
            throw CommandFailure.permanent(LocalWhisper.absence(of: name))
        }
        do {
            return .trained(
                name: name, prefix: MediaKey.model(of: training.job), files: try await files(of: training).map(\.path))
        } catch is DomainError {
            throw CommandFailure.permanent(Self.damage)
        }
    }

    /// - Parameter downloads: The folder that gets a model from remote storage.
    func model(from origin: Origin, downloadingTo downloads: String) async throws -> LocalWhisper {
        switch origin {
        case .shared(let model): return model
        case .trained(let name, let prefix, let files):
            var folder = downloads
            for file in files {
                let path = try await media.localPath(of: "\(prefix)/\(file)", downloadingTo: "\(downloads)/\(file)")
                folder = String(path.dropLast(file.count))
            }
            guard var model = try? LocalWhisper(folder: folder) else {
                throw CommandFailure.permanent(LocalWhisper.absence(of: name))
            }
            // It never changes, whatever the times of its files are.
            model.version = nil
            return model
        }
    }

    /// Calls `body` with a model. One from remote storage is on this machine only until `body` returns.
    ///
    /// - Throws: `CommandFailure` if there is no such model.
    func withModel<Value>(
        _ name: String, of project: ProjectID, _ body: (LocalWhisper) async throws -> Value
    ) async throws -> Value {
        let origin = try await origin(of: name, in: project)
        if case .shared(let model) = origin { return try await body(model) }
        return try await DataDirectory(path: settings.data).withScratchFolder(for: "model") {
            try await body(model(from: origin, downloadingTo: $0))
        }
    }
}

extension Training {
    /// Returns the comparison with the base model. Fields that an earlier release did not store are empty.
    package func decodedResult() throws -> TrainingResult? {
        guard let result else { return nil }
        let defaults = JSONTree(try TrainingResult().storedJSON())?.members ?? [:]
        guard let stored = JSONTree(result)?.members else { throw CocoaError(.coderReadCorrupt) }
        var decoded = try TrainingResult(storedJSON: JSONTree.object(defaults.merging(stored) { $1 }).json)
        decoded.leaning = decoded.outcome.leaning(from: decoded.errorsBefore, to: decoded.errorsAfter)
        return decoded
    }
}
