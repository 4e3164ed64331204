package import QuorumCore
package import ServiceRecords
package import TableIO

/// What a file's rows contain.
package enum ImportSubject: String, Sendable, CaseIterable {
    /// Items to label, optionally with predictions.
    case items
    /// Model predictions for items.
    case predictions
    /// Annotations collected elsewhere.
    case annotations
    /// Correct answers, which turn items into gold tasks.
    case gold
}

/// The names of a table's columns, or of the fields and questions of another tool's export.
package struct ImportColumns: Sendable {
    package var id = "id"
    /// The task ID, for rows without an item ID.
    package var task = "task"
    /// The number that the pages show, for rows without either ID.
    package var taskNumber = "task_number"
    package var text = "text"
    /// The recordings of a table of clips, or their paths.
    package var audio = "audio"
    /// The first text of a pairwise comparison. `b` is the second.
    package var a = "a"
    package var b = "b"
    package var group = "group"
    package var label = "label"
    package var annotator = "annotator"
    /// The time at which an annotation was made.
    package var at = "at"
    package var prediction = "prediction"
    package var score = "score"
    /// A JSON object with the score of each label.
    package var scores = "scores"
    package var model = "model"
    /// The columns that the user chose, by the name of a form's field or question.
    package var ofForm: [String: String] = [:]
    /// The roles that get no column, even if one has a matching name.
    package var ignored: Set<ImportRole> = []

    package init() {}
}

/// How a file is read.
package struct ImportSettings: Sendable {
    package let subject: ImportSubject
    package let columns: ImportColumns
    /// The model name for predictions without a model column.
    package let model: String?
    /// Maps annotator names in the file to accounts.
    package let users: [String: String]
    package let tables: TableOptions
    /// What applies to the rows and recordings that do not state their own.
    package var details = SourceDetails()
    /// How to cut recordings for which no corpus says so.
    package var cutting = Cutting.pauses
    /// How to cut the documents in a folder or an archive.
    package var documentCutting = Cutting.pauses
    /// Whether to store a table of items so that it can be downloaded again: a repeated text gets a task of its own,
    /// every column but the texts is kept as metadata, and the header is recorded.
    package var keepsTable = false
    package var transcripts = TranscriptSettings()
    /// Whether a manifest may name any file on this machine. That is for the operator's own files, never for uploads.
    package var readsLocalFiles = false
    /// The other files of the folder or archive that is being read.
    var neighbours = NeighbourFiles()
    /// Where archives are unpacked.
    package var scratchFolder = "/var/tmp"

    package init(
        _ subject: ImportSubject, columns: ImportColumns = ImportColumns(), model: String? = nil,
        users: [String: String] = [:], tables: TableOptions = TableOptions()
    ) {
        self.subject = subject
        self.columns = columns
        self.model = model
        self.users = users
        self.tables = tables
    }
}
