internal import QuorumCore
internal import ServiceRecords

/// What is known about an export before any file is written.
struct ExportContext: Sendable {
    let project: Project
    let version: DatasetVersion
    let options: ExportOptions
    let schema: ExportSchema
    let survey: ExportSurvey
    /// All shards, sorted by split and index as in the manifest.
    let shards: [PlannedShard]
    /// Nil if the export uses no stored times.
    let timingRevision: Int64?

    /// The split that usage examples load. A filter can leave an export without `train`.
    var firstSplit: Split { shards.first?.split ?? .train }
}
