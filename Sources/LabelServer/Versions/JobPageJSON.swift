import LabelServices
import QuorumCore
import ServiceRecords

struct JobPageJSON: Codable, Sendable {
    let jobs: [JobJSON]
    /// The `before` cursor of the next page, or null on the last page.
    @Nullable var next: JobID?
}
