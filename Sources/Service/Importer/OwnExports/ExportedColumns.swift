internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import TableIO

/// The columns of a table of texts that `quorum export` wrote.
struct ExportedColumns {
    /// Every such table has these. They describe the earlier labeling, and are not imported.
    private static let provenance = ["source", "start", "end", "agreement", "support", "votes"]
    /// Optional columns that are computed from the text or from the earlier answers.
    private static let derived: Set = [
        "tokens", "ner_tags", "vote_counts", "soft_label", "candidates", "weight", "annotators", "answers", "target",
        "label_source",
    ]
    /// With these, the table holds recordings, or somebody has added other answers to it.
    private static let foreign = [
        "file_name", "audio.bytes", "sample_rate", "annotator", "prediction", "scores", "model",
    ]

    let table: Table
    /// The kind of question that was answered.
    let kind: TaskKind
    /// Nil for a form, which has a column for each question.
    let answer: Column?
    /// The columns that fit the form of the project that it is read for.
    let form: FormColumns
    /// The names of the columns that are not imported.
    let unused: [String]
    /// The columns that `--columns imported` or the user added.
    private let others: ItemMetadata

    /// Returns nil for any other table.
    init?(_ table: Table, for form: Form, chosen: ImportColumns) {
        guard let (kind, questions) = Self.layout(of: table) else { return nil }
        self.table = table
        self.kind = kind
        answer = kind == .form ? nil : table[kind.answerColumn]
        self.form = FormColumns(table, form, chosen)
        let taken = self.form.names(withAnswers: true).union(form.plainQuestion == nil ? [] : [kind.answerColumn])
        let counts = Set(questions.flatMap { Array(Form.columns(ofQuestion: $0).dropFirst()) + [$0 + "_ranks"] })
        unused = table.columns.map(\.name).filter { name in
            Self.provenance.contains(name) || counts.contains(name)
                || Self.derived.contains(name) && !taken.contains(name)
                || name.hasSuffix("_shown_order") && !taken.contains(name)
                    && table[String(name.dropLast("_shown_order".count))] != nil
                || name.hasPrefix("target_") && Int(name.dropFirst("target_".count)) != nil
        }
        others = ItemMetadata(
            table, without: taken.union(unused + ["id", "group", "metadata"]))
    }

    /// What an exported table answers, with the names of the questions if it has several columns for each.
    private static func layout(of table: Table) -> (kind: TaskKind, questions: [String])? {
        let kinds: [TaskKind] = [.multilabel, .span, .rating, .pairwise, .classification]
        // The answer comes before the imported columns, which may have the name of another kind's.
        let leading = Set(table.columns.map(\.name).prefix { $0 != "id" })
        func isAnswered(_ kind: TaskKind, in names: Set<String>) -> Bool {
            names.isSuperset(of: [kind.answerColumn] + kind.pairColumns)
        }
        let questions = table.columns.map(\.name).filter {
            table[$0 + "_support"] != nil && table[$0 + "_votes"] != nil
        }
        let single =
            kinds.first { isAnswered($0, in: leading) }
            ?? kinds.first { isAnswered($0, in: Set(table.columns.map(\.name))) }
        let needed = questions.isEmpty ? Self.provenance + ["text"] : ["source", "support", "votes"]
        guard (needed + ["id", "group"]).allSatisfy({ table[$0] != nil }),
            let kind = questions.isEmpty ? single : TaskKind.form
        else { return nil }
        return (kind, questions)
    }

    /// Whether a single file is such a table as it was exported. Otherwise it is read as any table.
    static func matches(_ table: Table) -> Bool {
        foreign.allSatisfy { table[$0] == nil } && layout(of: table) != nil
    }

    /// Where the example came from. Its ID is `FILENAME-SHA-ORDINAL`.
    func origin(_ row: Int) -> TextOrigin? {
        let parts = (table["id"]?.cell(row) ?? "").split(separator: "-").suffix(2)
        guard parts.count == 2, let digest = parts.first, digest.utf8.count == 12, digest.allSatisfy(\.isHexDigit),
            let ordinal = parts.last.flatMap({ Int32($0) })
        else { return nil }
        return TextOrigin(digestPrefix: String(digest), ordinal: Int(ordinal))
    }

    /// The metadata that the example was first imported with, the added columns, and the split that it was exported in.
    func metadata(_ row: Int, split: Split?) -> String? {
        let original = table["metadata"]?.cell(row).flatMap { $0.isEmpty ? nil : $0 }
        var fields = Self.members(of: original) ?? original.map { ["metadata": .string($0)] } ?? [:]
        fields.merge(Self.members(of: others.json(row)) ?? [:]) { first, _ in first }
        if let split {
            fields = fields.filter { $0.key.lowercased() != "split" }
            fields["split"] = .string(split.rawValue)
        }
        return fields.isEmpty ? nil : JSONTree.object(fields).json
    }

    private static func members(of json: String?) -> [String: JSONTree]? {
        if case .object(let members)? = json.flatMap({ JSONTree($0) }) { members } else { nil }
    }
}
