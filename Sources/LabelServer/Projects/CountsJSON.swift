import LabelServices
import LabelStore

struct CountsJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Counts"

    /// The number of tasks by state, without gold tasks.
    let tasks: [String: Int]
    /// The number of files and tables.
    let sources: Int
    /// The number of frozen versions.
    let versions: Int
    /// The number of members.
    let members: Int
    /// The number of flags that are not resolved.
    let flags: Int
    /// The tasks that are flagged as private, and are served to nobody until an expert decides.
    let withheld: Int

    init(_ totals: ProjectTotals) {
        tasks = ProgressJSON.counts(totals.tasks)
        sources = totals.sources
        versions = totals.versions
        members = totals.members
        flags = totals.openFlags
        withheld = totals.withheld
    }
}
