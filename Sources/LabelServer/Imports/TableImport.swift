/// The options for importing a table, before validation.
struct TableImport: Sendable {
    /// What the rows are.
    enum Content: String, CaseIterable {
        case items, predictions, annotations, gold
    }

    /// How to read a file: as another tool's export, or as a plain table.
    enum Tool: String, CaseIterable {
        case quorum
        case labelStudio = "label-studio"
        case prodigy, doccano, argilla, mturk, toloka, spacy, tokens, conll, lines
        case whisperTable = "whisper-tsv"
        case whisper, srt, vtt, sbv, textgrid, eaf, ctm, stm, rttm, audacity
        case csv, tsv, jsonl
        case untimedText = "untimed-text"
    }

    /// The role of a column. `a` and `b` hold the two texts of a pairwise comparison.
    enum Column: String, CaseIterable {
        case id, task, text, audio, a, b, group, label, annotator, at, prediction, score, scores, model

        /// The name of the request field that selects the column.
        var field: String { "\(rawValue)_column" }
        /// The matching option of `quorum import`.
        var option: String { self == .model ? "--model-column" : "--\(rawValue)" }
    }

    let filename: String
    let content: Content
    /// Needed only if the tool cannot be detected from the file.
    let tool: Tool?
    /// The name of the model that made the predictions.
    let model: String?
    var columnNames: [Column: String] = [:]
    /// A JSON object of columns, by the names of the fields and questions that they fill.
    var formColumns: String?
    /// The roles that get no column, even if one has a matching name.
    var ignoredRoles: [Column] = []
    /// Whether to keep every row and column, so that the table can be downloaded with its labels.
    var keepsTable = false
    var cut: UploadMetadata.Cut?
    var channels: UploadMetadata.Channels?
    var group, language, licence, consent: String?
    /// The recording of a transcript that is not named after it, and who wrote that transcript.
    var recording, author: String?
    var tiers: [String] = []
    var takesTranslation = false
}
