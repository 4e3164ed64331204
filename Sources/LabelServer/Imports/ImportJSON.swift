import LabelServices

/// The counts of what an import added. The `…Present` fields count rows that already existed.
struct ImportJSON: Codable, Sendable, NamedSchema {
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

    init(_ result: ImportResult) {
        items = result.items
        itemsPresent = result.itemsPresent
        predictions = result.predictions
        predictionsPresent = result.predictionsPresent
        annotations = result.annotations
        annotationsPresent = result.annotationsPresent
        gold = result.gold
        goldPresent = result.goldPresent
        people = result.people
        settled = result.settled
        leftOut = result.leftOut
    }
}
