import LabelServices
import QuorumCore

/// The start of a file, as `quorum import --preview` reports it.
struct TablePreview: Codable, Sendable, NamedSchema {
    static let schemaName = "TablePreview"

    /// The tool that exported the file. Absent for a plain table.
    let tool: String?
    /// The names of the columns, in their order.
    let columns: [String]
    /// The first rows, with long cells shortened.
    let rows: [[String]]
    /// The number of files in an archive, or 1.
    let files: Int
    /// The number of recordings that an archive holds or a manifest of clips names.
    let recordings: Int
    /// The column that an import would use for each role.
    let roles: [String: String]
    /// The names of the questions that another tool's export answers.
    let controls: [String]
    /// For the columns that could hold labels, their distinct values at the start of the file.
    let values: [String: [String]]
    /// The format in words, such as "a Label Studio export".
    let readAs: Message
    /// The kinds of question that the answers to the first of `questions` fit, the most likely first.
    let kinds: [String]
    /// The labels that those answers use.
    let labels: [String]
    /// The most annotators who answered that question for one item.
    let votes: Int
    /// The controls, questions or columns that hold answers, the most likely first. `label_column` selects one.
    let questions: [PreviewedQuestion]
    /// What the items are: `text`, or `audio` if they name recordings.
    let media: String
    /// The value of `as` that takes the file's answers.
    let subject: String
    /// The values of `as` that the format allows.
    let subjects: [String]
    /// The number of records that were looked at.
    let records: Int
    /// Whether the file has no further records.
    let complete: Bool
    /// The fields that suit the file. Absent if it has no columns.
    let form: ProposedForm?
}

/// The fields of a form that would show a file's rows.
struct ProposedForm: Codable, Sendable, NamedSchema {
    static let schemaName = "ProposedForm"

    /// The columns that make up an example, its input first.
    let fields: [FormJSON.Field]
    /// Each column of the first row as a field would hold it, with long texts shortened. Files are null.
    let first: PreviewedRow
    /// Whether a project of one kind would hide or garble something.
    let needed: Bool
    /// True if one of the first rows has a tool call in a proposed chat, and otherwise omitted.
    let calls: Bool?
}

/// An object of any values. Unlike `JSONTree`, it can be decoded, because it is small.
struct PreviewedRow: Codable, Sendable, CustomSchema {
    static var schema: JSONSchema { .any }
    static var placeholder: Self { Self() }

    private var value = JSONTree.object([:])

    private init() {}

    init(from decoder: any Decoder) throws {
        if let row = APIDecoder.value(at: decoder) { value = row }
    }

    func encode(to encoder: any Encoder) throws { try value.encode(to: encoder) }
}

/// The start of a file as the importer reads it.
struct ImportPreviewJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "ImportPreview"

    /// The ID under which the server keeps the file for up to an hour.
    let file: String
    /// The tool that exported the file, or null for a plain table.
    @Nullable var format: String?
    /// The names of the columns, in order.
    let columns: [String]
    /// The first rows, with long cells shortened.
    let rows: [[String]]
    /// The number of files in an archive, or 1.
    let files: Int
    /// The number of recordings that an archive holds or a manifest of clips names.
    let recordings: Int
    /// The column that the import would use for each role, unless it is given another.
    let roles: [String: String]
    /// The names of the questions that another tool's export answers. `label_column` selects one.
    let controls: [String]
    /// The format in words, such as "a Label Studio export".
    let readAs: Message
    /// The kinds of question that the answers to the first of `questions` fit, the most likely first.
    let kinds: [String]
    /// The labels that those answers use.
    let labels: [String]
    /// The most annotators who answered that question for one item.
    let votes: Int
    /// The controls, questions or columns that hold answers, the most likely first. `label_column` selects one.
    let questions: [PreviewedQuestion]
    /// What the items are: `text`, or `audio` if they name recordings.
    let media: String
    /// The value of `as` that takes the file's answers.
    let subject: String
    /// The values of `as` that the format allows.
    let subjects: [String]
    /// The number of records that were looked at.
    let records: Int
    /// Whether the file has no further records.
    let complete: Bool
    /// The fields that suit the file. Absent if it has no columns.
    let form: ProposedForm?

    init(_ preview: TablePreview, file: String) {
        self.file = file
        format = preview.tool
        columns = preview.columns
        rows = preview.rows
        files = preview.files
        recordings = preview.recordings
        roles = preview.roles
        controls = preview.controls
        readAs = preview.readAs
        kinds = preview.kinds
        labels = preview.labels
        votes = preview.votes
        questions = preview.questions
        media = preview.media
        subject = preview.subject
        subjects = preview.subjects
        records = preview.records
        complete = preview.complete
        form = preview.form
    }
}
