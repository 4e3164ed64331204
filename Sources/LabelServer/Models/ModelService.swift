import Foundation
import LabelServices
import LabelStore
import LabelWorker
import ModelClient
import OutboundHTTP
import QuorumCore
import ServiceRecords

/// Connects a project to its model, and starts its runs.
struct ModelService: Sendable {
    private static let maxKeyLength = 8192

    let local: SpeechModels
    private let store: LabelStore
    private let keys: ModelKeys
    private let allowsPrivate: Bool
    private let publicURL: String?
    private let onRunQueued: @Sendable () -> Void

    init(
        _ settings: WorkerSettings, store: LabelStore, local: SpeechModels, onRunQueued: @escaping @Sendable () -> Void
    ) {
        self.store = store
        self.onRunQueued = onRunQueued
        keys = ModelKeys(settings)
        allowsPrivate = settings.allowsPrivateModels
        self.local = local
        publicURL = settings.publicURL
    }

    /// - Parameter requestOrigin: The address at which the caller reached this server.
    /// - Throws: `DomainError` that names the invalid field.
    func connect(
        _ draft: ModelDraft, replacing current: ConnectedModel?, requestOrigin: String?, by manager: MemberContext
    ) async throws {
        let project = try await store.projects.project(manager.project)
        var settings = try await draft.settings(
            for: ModelQuestion(of: project), localModels: local.names(in: project.id))
        // Saving other settings, such as a new key, must not raise the cost or make a new version.
        if draft.reasons == nil, let earlier = current?.settings, earlier.api == .chat, !earlier.asksForReasons {
            settings.asksForReasons = false
        }
        let url = try await server(of: settings)
        let model = try await ConnectedModel(
            settings: settings, key: key(of: draft, replacing: current, for: url, by: manager),
            quorumURL: settings.api == .labelStudio ? quorumURL(draft.quorumUrl ?? publicURL ?? requestOrigin) : nil,
            isAutomatic: draft.automatic ?? true, sendsAllChunks: draft.allChunks ?? current?.sendsAllChunks ?? false)
        try await store.models.connect(model, replacing: current, to: project.id, by: manager.user.id, at: .now)
    }

    /// Tries the settings with the key that `connect` would store.
    ///
    /// - Returns: nil if the model works.
    /// - Throws: `DomainError` that names the invalid field.
    func problem(with draft: ModelDraft, by manager: MemberContext) async throws -> ModelProblem? {
        let project = try await store.projects.project(manager.project)
        let settings = try await draft.settings(
            for: ModelQuestion(of: project), localModels: local.names(in: project.id))
        guard let url = try await server(of: settings) else {
            // A download takes too long for a trial.
            return try await PythonExtra.models.missingCommand().map {
                ModelProblem(.internalError, detail: "packages are missing; install them with: \($0)")
            }
        }
        let stored = try await key(of: draft, replacing: store.models.model(of: project.id), for: url, by: manager)
        let question = ModelQuestion(of: project, guidelines: try await store.projects.instructions(for: project))
        let hasRecordings = try await store.sources.mediaKinds(in: project.id).contains(.audio)
        let trial = ModelTrial(
            settings: settings, question: question, medium: project.medium ?? (hasRecordings ? .audio : .text))
        do {
            var key: String?
            if let stored { key = try await keys.open(stored, for: project.id, origin: url.origin) }
            try await trial.run(key: key, allowsPrivate: allowsPrivate)
            return nil
        } catch let error as ModelError {
            return error.problem
        }
    }

    func startRun(
        on scope: RunScope, maxTasks: Int?, retriesFailed: Bool, by manager: MemberContext
    ) async throws -> ModelRun {
        if let maxTasks, maxTasks < 1 {
            throw DomainError.invalid("max_tasks", "\"max_tasks\" must be at least 1; omit it to send all tasks.")
        }
        let run = try await store.models.startModelRun(
            in: manager.project, scope: scope, maxTasks: maxTasks, retriesFailed: retriesFailed, by: manager.user.id,
            at: .now)
        onRunQueued()
        return run
    }

    /// Returns the versions of the project's judges, newest first. They include the version that the next run creates.
    func judgeVersions(of id: ProjectID) async throws -> [JudgeVersionJSON] {
        let project = try await store.projects.project(id)
        let question = ModelQuestion(of: project, guidelines: try await store.projects.instructions(for: project))
        var unused: [JudgeVersionJSON] = []
        var inUse: String?
        if let settings = try await store.models.model(of: id)?.settings,
            let instructions = question.judgeInstructions(for: settings)
        {
            let judge = settings.predictionName()
            switch try await store.models.name(of: judge, given: instructions, in: id) {
            case .used(let version): inUse = version.model
            case .new(let number, let model):
                inUse = model
                unused = [JudgeVersionJSON(instructions, of: judge, number: number, as: model, isInUse: true)]
            }
        }
        let used = try await store.models.judgeVersions(of: id)
        // A run may have created the new version in the meantime.
        return (used.contains { $0.model == inUse } ? [] : unused)
            + used.map { JudgeVersionJSON($0, isInUse: $0.model == inUse) }
    }

    /// nil for a model that Quorum runs itself.
    private func server(of settings: ModelSettings) async throws -> OutboundURL? {
        guard !settings.url.isEmpty else { return nil }
        return try await OutboundURL.validated(settings.url, for: .model, allowsPrivate: allowsPrivate)
    }

    /// Whoever sets the address receives the key. So a stored key never follows the model to another server, and only an
    /// admin can send a variable of the environment to one.
    private func key(
        of draft: ModelDraft, replacing current: ConnectedModel?, for url: OutboundURL?, by manager: MemberContext
    ) async throws -> ConnectedModel.Key? {
        guard let url else { return nil }
        let isSameServer =
            current.flatMap { try? OutboundURL($0.settings.url, allowsPrivate: true) }?.origin == url.origin
        let key = draft.key.map(FieldRules.trimmed)
        if let name = draft.keyVariable, !name.isEmpty {
            guard key?.isEmpty ?? true else {
                throw DomainError.invalid("key", "Enter either a key or the name of a variable, not both.")
            }
            guard name.hasPrefix(ModelKeys.variablePrefix), name.wholeMatch(of: /[A-Z0-9_]{1,100}/) != nil else {
                throw DomainError.invalid(
                    "key_variable",
                    "The variable's name must start with \(ModelKeys.variablePrefix) and have only capitals, digits and _."
                )
            }
            guard manager.user.role == .admin || isSameServer && current?.keyVariable == name else {
                throw DomainError(
                    .forbidden, "Only an admin can send a key from the server's environment to an address.",
                    field: "key_variable")
            }
            return .variable(name)
        }
        guard let key else {
            guard let sealed = current?.sealedKey else { return nil }
            guard isSameServer else {
                throw DomainError.invalid(
                    "key", "The stored key belongs to another server; enter it again or remove it.")
            }
            return .sealed(sealed)
        }
        guard key.utf8.count <= Self.maxKeyLength, key.utf8.allSatisfy({ (0x20...0x7E).contains($0) }) else {
            throw DomainError.invalid("key", "The key is too long or has characters that no key has; copy it again.")
        }
        return key.isEmpty ? nil : try await keys.seal(key, for: manager.project, origin: url.origin)
    }

    private func quorumURL(_ text: String?) throws -> String {
        guard let text, (try? OutboundURL(text, allowsPrivate: true)) != nil, !text.contains("?") else {
            throw DomainError.invalid(
                "quorum_url", "Enter the address at which the backend reaches Quorum, such as http://quorum:8080.")
        }
        return text.hasSuffix("/") ? String(text.dropLast()) : text
    }
}
