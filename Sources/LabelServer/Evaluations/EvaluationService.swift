import Foundation
import LabelServices
import LabelStore
import LabelWorker
import Logging
import QuorumCore

/// Compares models on a version's test split, in child processes. Neither the upload nor the result is kept.
struct EvaluationService: Sendable {
    private static let maxUploadBytes: Int64 = 200_000_000

    let store: LabelStore
    private let data: DataDirectory
    private let limit: UploadLimit
    private let runner: ChildProcessRunner
    private let secrets: [String: String]
    private let limits: [String]
    private let logger: Logger
    private let lock = KeyedLock()

    init(_ settings: WorkerSettings, limit: UploadLimit, store: LabelStore, data: DataDirectory, logger: Logger) {
        (self.store, self.data, self.logger) = (store, data, logger)
        self.limit = UploadLimit(bytes: min(limit.bytes, Self.maxUploadBytes))
        runner = ChildProcessRunner(executable: settings.executable, data: data)
        secrets = settings.secrets
        limits = settings.childLimits
    }

    /// Returns JSON of the schema `quorum.evaluation/1`.
    func evaluate(
        _ request: EvaluationRequest, upload: ByteStream, on version: DatasetVersion, for reader: User
    ) async throws -> Data {
        try await data.withScratchFolder(for: "evaluation") { path in
            let folder = EvaluationFolder(path)
            if request.filename != nil {
                _ = try await ReceivedFile(upload, at: folder.upload, limit: limit, durably: false)
            }
            try await blocking { try JSONEncoder().encode(request).write(to: URL(filePath: folder.request)) }
            // The process that parses the untrusted files gets no credentials.
            try await run("read", [], in: folder, secrets: [:])
            // From here on, even an error may quote a label.
            try await store.review.recordViewing(of: version, by: reader.viewer)
            let arguments = ["--data=\(data.path)", "--project=\(version.project)", "--version=\(version.digest)"]
            try await run("score", arguments, in: folder, secrets: secrets)
            guard try await store.versions.version(version.id).erasedCount == version.erasedCount else {
                throw DomainError.conflict("Data was erased during the comparison; try again.")
            }
            return Self.withReadableWarnings(try await blocking { try Data(contentsOf: URL(filePath: folder.result)) })
        }
    }

    /// The child process writes its warnings as stored messages.
    private static func withReadableWarnings(_ result: Data) -> Data {
        guard var members = JSONTree(String(decoding: result, as: UTF8.self))?.members,
            let warnings = members["warnings"]?.elements?.compactMap(\.text)
        else { return result }
        members["warnings"] = .array(warnings.map { .string(Message(stored: $0).encoded) })
        return Data(JSONTree.object(members).json.utf8)
    }

    private func run(
        _ step: String, _ arguments: [String], in folder: EvaluationFolder, secrets: [String: String]
    ) async throws {
        let stepFolder = "\(folder.path)/\(step)"
        try await blocking {
            try FileManager.default.createDirectory(atPath: stepFolder, withIntermediateDirectories: false)
        }
        // Scoring uses every processor, so run one at a time.
        let result = try await lock.withLock(step) {
            try await runner.run(
                ["evaluation", step, folder.path] + arguments + limits, in: stepFolder, secrets: secrets)
        }
        if result.isSuccess { return }
        let code = JSONTree(result.output)?["error"]?["code"]?.text
        guard step == "read" || Self.inputErrors.contains(code ?? "") else {
            if result.ranOutOfSpace { throw DomainError.diskFull }
            logger.warning("An evaluation failed", metadata: result.metadata())
            throw DomainError(.failed, "The comparison failed; try again, or ask the operator to check the log.")
        }
        let names = [(folder.unpacked + "/", ""), (folder.upload, "the upload"), (data.path, "the data folder")]
        throw DomainError(.invalid, JobFailure(result, subject: "The upload", redacting: names + Self.options).message)
    }

    /// The codes of errors that the caller can mend. They may quote the data, so they are not logged.
    private static let inputErrors: Set<String> = [
        "usage", "refused", "not_found", "no_column", "unmatched", "ambiguous", "missing_predictions", "invalid",
    ]
    /// The command's options, and what the API calls them.
    private static let options = [
        ("--missing ", "missing="), ("--slice", "slice"), ("--question", "\"question\""),
        ("--prediction", "\"prediction\""), ("--kind ", "kind="), ("--kind", "\"kind\""),
    ]
}
