package import QuorumCore

/// What became of each record that was read, and of each field that looks like an answer.
package struct RecordAccount: Sendable {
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

    /// The number of records in the file: rows, tasks, segments or clips, including those left out.
    package var records = 0
    package private(set) var fields: [Field] = []
    package var leftOut = Omissions()
    /// What else the user should know about what was taken, a sentence each.
    package private(set) var notes: [Message] = []

    private static let maxFields = 200
    private static let maxNotes = 50

    package init() {}

    /// Only the first use of a field is kept, so this can be called for each record.
    package mutating func take(_ field: String, as role: Message) {
        add(Field(name: field, takenAs: role, reason: nil))
    }

    package mutating func leaveOut(field: String, _ reason: Message) {
        add(Field(name: field, takenAs: nil, reason: reason))
    }

    package mutating func note(_ sentence: Message) {
        if notes.count < Self.maxNotes, !notes.contains(sentence) { notes.append(sentence) }
    }

    /// Accounts for members of a set that were not read, in one line.
    package mutating func leaveOut(files: [String], _ reason: Message) {
        guard let first = files.first else { return }
        let names = files.prefix(3).joined(separator: ", ") + (files.count > 3 ? ", …" : "")
        leftOut.notes.append(
            files.count == 1 ? "\(first) left out: \(reason)" : "\(files.count) files left out: \(reason) (\(names))")
    }

    /// Adds the account of another file.
    package mutating func merge(_ other: RecordAccount) {
        records += other.records
        for field in other.fields { add(field) }
        leftOut = leftOut + other.leftOut
        for sentence in other.notes { note(sentence) }
    }

    /// A field that is taken from any record counts as taken.
    private mutating func add(_ field: Field) {
        if let index = fields.firstIndex(where: { $0.name == field.name }) {
            if fields[index].takenAs == nil, field.takenAs != nil { fields[index] = field }
        } else if fields.count < Self.maxFields {
            fields.append(field)
        }
    }
}
