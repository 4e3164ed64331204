import LabelServices
import LabelStore
import Logging
import QuorumCore
import ServiceLifecycle
import ServiceRecords

/// Tells the database that this process takes jobs, until it stops.
struct Heartbeat: Service {
    let kinds: [JobKind]
    let store: JobStore
    let logger: Logger

    func run() async throws {
        let token = Secret().text
        let beat = Chore(name: "send a heartbeat") {
            try await store.recordHeartbeat(of: token, taking: kinds, at: .now)
        }
        try await Housekeeping(tasks: [beat], interval: LiveWorkers.heartbeatInterval, logger: logger).run()
        // If this fails, the missing heartbeats say the same a minute later.
        try? await store.removeWorker(token)
    }
}
