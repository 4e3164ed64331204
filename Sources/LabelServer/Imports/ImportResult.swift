import LabelServices

/// The counts of what an import added, as `quorum import --json` and the API report them. The `…Present` fields count
/// rows that already existed.
struct ImportResult: Codable, Sendable, NamedSchema {
    static let schemaName = "Imported"

    /// The number of new tasks.
    let items: Int
    /// The number of items that existed already.
    let itemsPresent: Int
    /// The number of new predictions.
    let predictions: Int
    /// The number of predictions that existed already.
    let predictionsPresent: Int
    /// The number of new answers.
    let annotations: Int
    /// The number of answers that existed already.
    let annotationsPresent: Int
    /// The number of new gold answers.
    let gold: Int
    /// The number of gold answers that existed already.
    let goldPresent: Int
    /// The number of accounts created for unknown annotators.
    let people: Int
    /// The number of tasks that the imported answers settled.
    let settled: Int
    /// What was skipped in another tool's export, one line per reason.
    let leftOut: [String]
}
