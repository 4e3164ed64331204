import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Finishes the operations that requests have begun, also after a restart. Projects take turns.
struct OperationRunner: MaintenanceTask {
    static let interval: Duration = .seconds(2)

    let name = "finish operations"
    let store: LabelStore

    func run() async throws {
        // One project's failure must not hold up the others.
        var failures: [ProjectID: StoreError] = [:]
        while !Task.isCancelled,
            case let projects = try await store.operations.busyProjects().filter({ failures[$0] == nil }),
            !projects.isEmpty
        {
            for project in projects {
                do {
                    try await store.operations.advance(project, at: .now)
                } catch {
                    failures[project] = error
                }
            }
        }
        if let failure = failures.values.first { throw failure }
    }
}
