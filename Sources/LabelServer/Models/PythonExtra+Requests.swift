import DatasetReader
import LabelServices
import LabelWorker
import QuorumCore

extension PythonExtra {
    /// `installCommand`, for answering a request.
    func missingCommand() async throws -> String? {
        do {
            return try await installCommand()
        } catch let error as DatasetError {
            throw DomainError(.conflict, error.explanation)
        }
    }

    /// Nil also if other processes run the jobs. They report for themselves what they lack.
    func missingCommand(forJobsOf settings: WorkerSettings) async throws -> String? {
        settings.workers > 0 ? try await missingCommand() : nil
    }
}
