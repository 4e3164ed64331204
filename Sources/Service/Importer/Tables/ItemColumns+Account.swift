internal import DatasetReader
internal import QuorumCore
internal import TableIO

extension ItemColumns {
    /// Names of columns that hold answers, besides those that can have the role of the label.
    private static let answerNames = [
        "spans", "entities", "annotation", "annotations", "answers", "responses", "judgment", "judgement", "gold",
    ]

    /// Names that can have the role of the label, but more often sort the rows by their subject.
    private static let subjectNames: Set = ["topic", "category", "tag"]

    /// Records what the columns of a plain table are taken as, and which look like answers but are not taken.
    func addUses(in table: Table, for subject: ImportSubject, of form: Form, to account: inout ImportAccount) {
        var uses: [(Column?, Message)] = [
            (id, "IDs"), (text, "texts"), (group, "groups"), (a, "first texts"), (b, "second texts"),
        ]
        switch subject {
        case .items:
            uses += [(prediction, "predictions"), (scores, "scores"), (prediction == nil ? nil : reason, "reasons")]
        case .predictions: uses += [(label, "predictions"), (scores, "scores"), (reason, "reasons")]
        case .annotations:
            uses += [(label, "answers"), (annotator, "annotators")] + perAnnotator.map { ($0, "answers") }
        case .gold: uses += [(label, "gold answers")]
        }
        for case (let column?, let use) in uses { account.take(column.name, as: use) }

        let named = ([label, prediction] + (VoteColumns.perWorker(in: table) ?? [])).compactMap { $0 }
        let others = (["label"] + Self.answerNames).compactMap {
            ColumnLookup.find($0, in: table).flatMap { table[$0] }
        }
        for column in named + others where column.hasValues && !Self.namesSubjects(column, in: form) {
            account.leaveOut(field: column.name, advice(on: column, in: table, subject))
        }
    }

    /// Returns whether a column with one of the `subjectNames` answers none of the form's questions.
    private static func namesSubjects(_ column: Column, in form: Form) -> Bool {
        subjectNames.contains(ColumnName.snakeCased(column.name))
            && !form.questions.contains { AskedAnswers($0).fill(rows: column.count, cell: column.cell) }
    }

    private func advice(on column: Column, in table: Table, _ subject: ImportSubject) -> Message {
        guard subject == .items else {
            return "another column was taken; \(option: .label, column.name) takes this one"
        }
        let option = column.name == label?.name ? "" : " \(option: .label, column.name)"
        let isPerAnnotator = VoteColumns.perWorker(in: table)?.contains { $0.name == column.name } == true
        let ways: Message =
            if isPerAnnotator {
                "\(option: .as, "annotations") takes them"
            } else if annotator != nil {
                "\(option: .as, "annotations")\(option) takes them"
            } else {
                "\(option: .prediction, column.name) takes them as a model's, \(option: .as, "gold")\(option) as "
                    + "known answers"
            }
        return "its answers are kept only as metadata, because the rows were imported as items; \(ways)"
    }
}
