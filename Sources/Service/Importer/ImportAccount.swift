package import DatasetReader
package import LabelStore
package import QuorumCore
import ServiceRecords

/// What became of the records and fields of a file, and what its reader stored.
package struct ImportAccount: Sendable {
    /// The format that the file was read as. `Importer` sets it.
    package internal(set) var format: ImportFormat?
    var reading = RecordAccount()
    /// What the reader stored by itself instead of returning it as items.
    var stored = ImportCounts()
    /// By how much new cuts changed each recording's number of tasks, apart from what `stored` counts.
    var uncountedTasks: [SourceID: Int] = [:]
    /// Whether the reader keeps something other than items, such as recordings, so that no items is no error.
    var keepsMore = false
    package internal(set) var companion = CompanionProgress()

    package internal(set) var records: Int {
        get { reading.records }
        set { reading.records = newValue }
    }

    package internal(set) var leftOut: Omissions {
        get { reading.leftOut }
        set { reading.leftOut = newValue }
    }

    package var fields: [RecordAccount.Field] { reading.fields }
    package var notes: [Message] { reading.notes }

    mutating func take(_ field: String, as role: Message) { reading.take(field, as: role) }

    mutating func leaveOut(field: String, _ reason: Message) { reading.leaveOut(field: field, reason) }

    mutating func leaveOut(files: [String], _ reason: Message) { reading.leaveOut(files: files, reason) }

    mutating func note(_ sentence: Message) { reading.note(sentence) }

    /// Adds what only shows once the rows are stored.
    mutating func addNotes(on counts: ImportCounts, in project: Project) {
        if counts.annotationsDiffering > 0 {
            note(
                "\(counts.annotationsDiffering) of the answers already present differ from the file's, and were kept; "
                    + "if these are other people with the same names, map them with \(option: .user)")
        }
        if counts.outvoted > 0 {
            note(
                "\(counts.outvoted) of the tasks settled on their first answers, although another answer is at least "
                    + "as common among all of them: review these tasks, or import into a project with a larger quorum")
        }
        if counts.predictions > 0, !project.dispatch.showsPredictions {
            note(
                "annotators do not see the predictions, because the project does not prefill answers; "
                    + "turn on \"Prefill answers\" in its settings")
        }
    }

    /// Adds the account of another file of the same import.
    static func += (lhs: inout ImportAccount, rhs: ImportAccount) {
        lhs.reading.merge(rhs.reading)
        lhs.stored += rhs.stored
        lhs.uncountedTasks.merge(rhs.uncountedTasks, uniquingKeysWith: +)
        lhs.keepsMore = lhs.keepsMore || rhs.keepsMore
    }

    /// A line for each field and each kind of record or answer that was left out.
    package var leftOutLines: [Message] {
        fields.compactMap { field in field.reason.map { "\"\(field.name)\" left out: \($0)" } } + leftOut.lines
    }

    /// The whole account, as the command prints it.
    package var lines: [Message] {
        let taken: [Message] = fields.compactMap { field in field.takenAs.map { "\"\(field.name)\" as \($0)" } }
        let reading: Message = "read as \(format?.title ?? Message("a table")), \(records) record\(plural: records)"
        let summary: Message = taken.isEmpty ? reading : "\(reading); took \(taken.joined(by: ", "))"
        return [summary] + notes + leftOutLines
    }
}
