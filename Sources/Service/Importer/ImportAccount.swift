package import LabelStore
package import QuorumCore

/// What became of each record of a file, and of each field that looks like an answer.
package struct ImportAccount: Sendable {
    /// A column, control or tier of the file.
    package struct Field: Sendable, Equatable, Encodable {
        package let name: String
        /// Completes "taken as", such as "answers" or "drafts". Nil if the field was left out.
        package let takenAs: Message?
        /// Why it was left out, and how to take it.
        package let reason: Message?

        enum CodingKeys: String, CodingKey {
            case name, reason
            case takenAs = "taken_as"
        }
    }

    /// The format that the file was read as. `Importer` sets it.
    package internal(set) var format: ImportFormat?
    /// The number of records in the file: rows, tasks, segments or clips, including those left out.
    package internal(set) var records = 0
    package private(set) var fields: [Field] = []
    package internal(set) var leftOut = Omissions()
    /// What else the user should know about what was taken, a sentence each.
    package private(set) var notes: [Message] = []
    /// What the reader stored by itself instead of returning it as items.
    var stored = ImportCounts()
    /// By how much new cuts changed each recording's number of tasks, apart from what `stored` counts.
    var uncountedTasks: [SourceID: Int] = [:]
    /// Whether the reader keeps something other than items, such as recordings, so that no items is no error.
    var keepsMore = false
    package internal(set) var companion = CompanionProgress()

    private static let maxFields = 200
    private static let maxNotes = 50

    /// Only the first use of a field is kept, so this can be called for each record.
    mutating func take(_ field: String, as role: Message) { add(Field(name: field, takenAs: role, reason: nil)) }

    mutating func leaveOut(field: String, _ reason: Message) { add(Field(name: field, takenAs: nil, reason: reason)) }

    mutating func note(_ sentence: Message) {
        if notes.count < Self.maxNotes, !notes.contains(sentence) { notes.append(sentence) }
    }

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

    /// A field that is taken from any record counts as taken.
    private mutating func add(_ field: Field) {
        if let index = fields.firstIndex(where: { $0.name == field.name }) {
            if fields[index].takenAs == nil, field.takenAs != nil { fields[index] = field }
        } else if fields.count < Self.maxFields {
            fields.append(field)
        }
    }

    /// Adds the account of another file of the same import.
    static func += (lhs: inout ImportAccount, rhs: ImportAccount) {
        lhs.records += rhs.records
        for field in rhs.fields { lhs.add(field) }
        lhs.leftOut = lhs.leftOut + rhs.leftOut
        for note in rhs.notes { lhs.note(note) }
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
