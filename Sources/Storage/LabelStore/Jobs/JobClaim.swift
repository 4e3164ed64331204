import QuorumCore
package import ServiceRecords

/// A worker's claim on one attempt at a job. It becomes invalid when the job is cancelled or another worker takes over.
package struct JobClaim: Sendable, Hashable {
    package let job: Job

    /// The fencing token: every new claim increments it.
    var attempt: Int { job.attempt }
}

/// Retry limits for jobs.
package enum JobRules {
    /// A job fails permanently after this many failed attempts.
    package static let maxFailures = 3
    /// A job fails permanently if its worker dies after this many attempts, because the job is probably causing the
    /// crashes. The limit is high because workers also die for unrelated reasons: if that happens every 12 seconds,
    /// only one in five attempts at a 20-second job finishes.
    package static let maxAttempts = 30
    /// No job is scheduled further ahead than this. A later due time means that the clock was set back, so the job is
    /// treated as due.
    static let maxDelay: Duration = .seconds(900)
}
