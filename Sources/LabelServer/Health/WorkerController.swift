import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Whether anything runs the background jobs.
struct WorkerController: Controller {
    let tag = APITag.service
    let store: JobStore

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "workers", name: "get_workers",
            summary: "Find out whether workers are running",
            access: .user(scopes: [.read]),
            response: .json(WorkersJSON.self)
        ) { _, _ in
            let workers = try await store.workers(at: .now)
            return WorkersJSON(live: workers.count, unservedKinds: workers.unservedKinds)
        }
    }
}

private struct WorkersJSON: Codable, Sendable {
    /// The number of processes that have taken jobs, or looked for some, in the last minute.
    let live: Int
    /// The kinds of job that none of them takes.
    let unservedKinds: [JobKind]
}
