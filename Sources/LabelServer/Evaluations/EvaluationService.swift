import Foundation
import LabelServices
import LabelStore
import LabelWorker
import Logging
import QuorumCore
import ServiceRecords

/// Compares models on a version's test split, in child processes. Neither the upload nor the result is kept.
struct EvaluationService: Sendable {
    private static let maxUploadBytes: Int64 = 200_000_000

    let store: LabelStore
    private let data: DataDirectory
    private let limit: UploadLimit
    private let runner: ChildProcessRunner
    private let lock = KeyedLock()

    init(_ settings: WorkerSettings, limit: UploadLimit, store: LabelStore, data: DataDirectory, logger: Logger) {
        self.store = store
        self.data = data
        self.limit = UploadLimit(bytes: min(limit.bytes, Self.maxUploadBytes))
        runner = ChildProcessRunner(settings, data: data, logger: logger)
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
            try await run(.readPredictions(in: folder), in: folder, queue: "read")
            // From here on, even an error may quote a label.
            try await store.review.recordViewing(of: version, by: reader.viewer)
            try await run(.scorePredictions(in: folder, on: version), in: folder, queue: "score")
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

    private func run(_ job: ChildJob<Void>, in folder: EvaluationFolder, queue: String) async throws {
        do {
            // Scoring uses every processor, so run one at a time.
            try await lock.withLock(queue) { try await runner.run(job, in: folder.path) }
        } catch let failure as CommandFailure {
            throw DomainError(
                failure, serviceFailure: "The comparison failed; try again, or ask the operator to check the log.")
        }
    }
}
