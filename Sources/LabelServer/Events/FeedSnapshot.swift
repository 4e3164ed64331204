import LabelStore
import QuorumCore
import ServiceRecords

/// The state of a project that `ProjectFeed` last read. Each part is nil until it has been polled.
struct FeedSnapshot: Sendable {
    struct Jobs: Sendable, Equatable {
        let running: [Job]
        let queuedCount: Int
        /// The newest job in any state, so that a job that starts and ends between two polls still counts as a change.
        let newest: JobID?

        init(unfinished: [Job], newest: JobID?) {
            running = unfinished.filter { $0.state == .running }
            queuedCount = unfinished.count - running.count
            self.newest = newest
        }
    }

    var jobs: Jobs?
    var counts: ProjectCounts?
}
