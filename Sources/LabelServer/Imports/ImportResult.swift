import LabelServices
import QuorumCore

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
    /// The fields, records and answers that were left out, one line per reason.
    let leftOut: [Message]
    /// The format that the file was read as, such as `csv` or `label-studio`.
    let format: String
    /// The format in words, such as "a Label Studio export".
    let readAs: Message
    /// The number of records in the file, including those that were left out.
    let records: Int
    /// What became of each field that looks like an answer.
    let fields: [ImportedField]
    /// What else there is to know about what was taken, a sentence each.
    let notes: [Message]
}

/// A column, control or tier of an imported file.
struct ImportedField: Codable, Sendable, NamedSchema {
    static let schemaName = "ImportedField"

    /// The name in the file.
    let name: String
    /// What it was taken as, such as "answers". Absent if it was left out.
    let takenAs: Message?
    /// Why it was left out, and how to take it. Absent if it was taken.
    let reason: Message?
}

/// What a dry run reports. It adds nothing, so it has no counts.
struct ImportCheckResult: Decodable {
    let leftOut: [Message]
    let format: String
    let readAs: Message
    let records: Int
    let fields: [ImportedField]
    let notes: [Message]

    var result: ImportResult {
        ImportResult(
            items: 0, itemsPresent: 0, predictions: 0, predictionsPresent: 0, annotations: 0, annotationsPresent: 0,
            gold: 0, goldPresent: 0, people: 0, settled: 0, leftOut: leftOut, format: format, readAs: readAs,
            records: records, fields: fields, notes: notes)
    }
}
