import Foundation
import LabelStore
import QuorumCore
import ServiceRecords

/// The payload of a `jobs` event.
struct JobsEventJSON: Encodable {
    struct Running: Encodable {
        let id: JobID
        let kind: JobKind
        let stage: JobStage?
        let progress: Double
    }

    let running: [Running]
    let queued: Int
    /// The project's most recent job in any state.
    let newest: JobID?

    init(_ jobs: FeedSnapshot.Jobs) {
        running = jobs.running.map { Running(id: $0.id, kind: $0.kind, stage: $0.stage, progress: $0.progress) }
        queued = jobs.queuedCount
        newest = jobs.newest
    }
}

/// The payload of a `progress` event: counts only, no annotator names.
struct ProgressEventJSON: Encodable {
    /// The numbers of sources and tasks in each state.
    let sources: [String: Int]
    let tasks: [String: Int]
    let annotations: Int

    init(_ counts: ProjectCounts) {
        sources = ProgressJSON.counts(counts.sources)
        tasks = ProgressJSON.counts(counts.tasks)
        annotations = counts.annotations
    }
}
