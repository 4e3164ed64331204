import Foundation
import LabelServices
import LabelWorker
import Logging
import QuorumCore
import Synchronization

/// Runs the steps of data checks in the background, one at a time, each as `quorum data-check`.
final class DataCheckRunner: Sendable {
    private struct Run {
        let token: UUID
        let task: Task<Void, Never>
        var progress: Double?
    }

    private let data: DataDirectory
    private let processes: ChildProcessRunner
    private let logger: Logger
    private let queue = KeyedLock()
    private let runs = Mutex<[DataCheck.ID: Run]>([:])

    init(_ settings: WorkerSettings, data: DataDirectory, logger: Logger) {
        self.data = data
        self.logger = logger
        processes = ChildProcessRunner(settings, data: data, logger: logger)
    }

    func isRunning(_ id: DataCheck.ID) -> Bool { runs.withLock { $0[id] != nil } }

    func progress(of id: DataCheck.ID) -> Double? { runs.withLock { $0[id]?.progress } }

    func cancel(_ id: DataCheck.ID) { runs.withLock { $0.removeValue(forKey: id) }?.task.cancel() }

    /// Starts `work` when its turn comes, and cancels what the check was doing.
    func start(_ id: DataCheck.ID, _ work: @escaping @Sendable () async -> Void) {
        cancel(id)
        let token = UUID()
        runs.withLock { runs in
            let task = Task.detached { [self] in
                await queue.withLock("") { if !Task.isCancelled { await work() } }
                self.runs.withLock { if $0[id]?.token == token { $0[id] = nil } }
            }
            runs[id] = Run(token: token, task: task)
        }
    }

    /// Runs a step on the check in `folder`, and calls `keep` with what it printed and the folder that it wrote.
    ///
    /// - Parameter request: What the step reads as JSON.
    func run<Output: Decodable & Sendable>(
        _ step: String, _ request: some Encodable & Sendable, on id: DataCheck.ID, in folder: String,
        keep: (Output, _ written: String) async throws -> Void
    ) async throws {
        runs.withLock { $0[id]?.progress = 0 }
        try await data.withScratchFolder(for: "check") { scratch in
            let input = scratch + "/request.json"
            let output = scratch + "/written"
            try await blocking { try JSONEncoder().encode(request).write(to: URL(filePath: input)) }
            let job = ChildJob<Output>.dataCheck(step, in: folder, request: input, to: output)
            let result = try await processes.run(job, in: scratch) { [self] fraction in
                runs.withLock { $0[id]?.progress = fraction }
            }
            try await keep(result, output)
        }
    }

    /// What to tell the user about a step that has failed.
    func message(for error: any Error) -> Message {
        if let failure = error as? CommandFailure { return failure.message }
        logger.error("A data check failed", metadata: ["error": "\(error)"])
        return "The server failed; try again, or ask the operator to check the log."
    }
}
