import LabelServices

/// The counts of what an import added, as `quorum import --json` and the API report them. The `…Present` fields count
/// rows that already existed.
struct ImportResult: Codable, Sendable, NamedSchema {
    static let schemaName = "Imported"

    let items: Int
    let itemsPresent: Int
    let predictions: Int
    let predictionsPresent: Int
    let annotations: Int
    let annotationsPresent: Int
    let gold: Int
    let goldPresent: Int
    /// The number of accounts created for unknown annotators.
    let people: Int
    /// The number of tasks that the imported answers settled.
    let settled: Int
    /// What was skipped in another tool's export, one line per reason.
    let leftOut: [String]
}
