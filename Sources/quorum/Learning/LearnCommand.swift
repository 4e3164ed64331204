import ActiveLearning
import ArgumentParser
import LabelStore
import QuorumCore
import ServiceRecords

/// `quorum learn`: the child process in which a worker trains a project's built-in model.
struct LearnCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "learn", abstract: "Used by the server to train the built-in model.", shouldDisplay: false)

    @Argument var project: Int64
    @Argument var attempt: Int
    @OptionGroup var location: DataFolderOptions

    func run() async throws {
        let claim = TrainingClaim(project: ProjectID(project), attempt: attempt)
        try await location.withStore(json: true) { store in
            do {
                try await Training.run(claim, in: store.models)
            } catch let error as StoreError where error.code == .stale {
                try await store.models.release(claim, isInterrupted: true)
            }
        }
    }
}
