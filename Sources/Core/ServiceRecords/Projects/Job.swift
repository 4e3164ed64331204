package import QuorumCore

/// A kind of background job. Each job runs in a separate process.
package enum JobKind: String, Sendable, Codable, CaseIterable {
    case chunk, measure, export, train, caption
}

package enum JobState: String, Sendable, Codable, CaseIterable {
    case queued, running, done, failed, cancelled
}

/// The current step of a running job.
package enum JobStage: String, Sendable, Codable, CaseIterable {
    case cutting, measuring, writing, storing, training, testing, transcribing
}

/// A background job. Jobs are stored in the database, so they survive a restart.
package struct Job: Sendable, Hashable {
    package let id: JobID
    package let project: ProjectID
    package let kind: JobKind
    /// The source of a `chunk` job.
    package let source: SourceID?
    /// The version of a `measure`, `export` or `train` job.
    package let version: VersionID?
    /// The export format, for `export`.
    package let format: String?
    package let state: JobState
    /// A human-readable reason why the job failed, was cancelled or was retried.
    package var failure: String? { failureMessage?.text }
    package let failureMessage: Message?
    package let createdAt: Timestamp
    /// The number of times the job has been started.
    package let attempt: Int
    /// The fraction completed, 0...1, or 0 if unknown.
    package let progress: Double
    /// The current step, or nil if the job is not running.
    package let stage: JobStage?
    /// The name under which an export is stored and served.
    package var exportName: String?
    /// An export's options as JSON, or nil for the defaults.
    package var options: String?
    /// The verdict of a report, or of an export's quality gate.
    package var verdict: String?
    /// The findings of an export's quality gate, as JSON.
    package var gate: String?

    package init(
        id: JobID, project: ProjectID, kind: JobKind, source: SourceID?, version: VersionID?, format: String?,
        state: JobState, failure: String?, createdAt: Timestamp, attempt: Int = 0, progress: Double = 0,
        stage: JobStage? = nil
    ) {
        self.id = id
        self.project = project
        self.kind = kind
        self.source = source
        self.version = version
        self.format = format
        self.state = state
        failureMessage = failure.map(Message.init(stored:))
        self.createdAt = createdAt
        self.attempt = attempt
        self.progress = progress
        self.stage = stage
    }
}
