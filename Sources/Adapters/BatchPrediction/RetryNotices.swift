import QuorumCore
package import ServiceRecords
import Synchronization

/// Says why a run is waiting, once for each reason.
package final class RetryNotices: Sendable {
    private let status: any PredictionStatus
    private let reported = Mutex<Set<ModelProblem.Code>>([])

    package init(_ status: any PredictionStatus) { self.status = status }

    package func report(_ problem: ModelProblem, retryingIn delay: Duration) {
        guard reported.withLock({ $0.insert(problem.code).inserted }) else { return }
        let seconds = Int((delay / .seconds(1)).rounded(.up))
        status.warn(PredictionWarning(.retry, "\(problem.message) Trying again in \(seconds) s."))
    }
}
