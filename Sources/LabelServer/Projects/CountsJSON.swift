import LabelServices
import LabelStore

struct CountsJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Counts"

    /// By state, without gold tasks.
    let tasks: [String: Int]
    let sources: Int
    let versions: Int
    let members: Int
    /// The flags that are not resolved.
    let flags: Int

    init(_ totals: ProjectTotals) {
        tasks = ProgressJSON.counts(totals.tasks)
        sources = totals.sources
        versions = totals.versions
        members = totals.members
        flags = totals.openFlags
    }
}
