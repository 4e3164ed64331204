import HTTPTypes
import Hummingbird
import LabelStore
import QuorumCore

struct HealthJSON: Codable, Sendable {
    /// `ok` if the server passes the probe.
    let status: String
    /// The release of Quorum.
    let version: String
}

/// Liveness and readiness probes.
struct HealthController: Controller {
    let tag = APITag.service
    let store: LabelStore

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "/healthz", name: "check_health",
            summary: "Check that the process is alive",
            access: .anybody,
            response: .json(HealthJSON.self)
        ) { _, _ in
            HealthJSON(status: "ok", version: QuorumVersion.current)
        }

        Endpoint(
            .get, "/readyz", name: "check_readiness",
            summary: "Check that the server can reach its database",
            access: .anybody,
            response: .json(String.self, under: "status")
        ) { _, _ in
            _ = try await store.accounts.hasUsers()
            return "ready"
        }
    }
}
