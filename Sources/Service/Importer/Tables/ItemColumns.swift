internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import TableIO

/// The columns that are found by their role, such as IDs or annotators; nil for those the table lacks.
///
/// It is a class because it is passed on for each row, and a copy would retain all its columns.
final class ItemColumns {
    let id, task, taskNumber, text, a, b, group, label, annotator, at, prediction, score, scores, model: Column?
    let source, sourceSHA256, start, end, words, reason: Column?
    /// In a table without a column of annotators, those with the answers of one annotator each, such as `rater_1`.
    let perAnnotator: [Column]

    /// The column that names existing tasks, by their IDs or else by their numbers.
    var taskReference: Column? { task ?? taskNumber }

    /// The names of the columns that are read for `subject`.
    func names(of subject: ImportSubject) -> Set<String> {
        let subjectColumns: [Column?] =
            switch subject {
            case .items: [prediction, score, scores, model, prediction == nil ? nil : reason]
            case .predictions: [label, score, scores, model, reason]
            case .annotations: [label, annotator, at] + perAnnotator
            case .gold: [label]
            }
        let numbers = subject == .items ? [] : [taskNumber]
        return Set(([id, task, text, a, b, group] + numbers + subjectColumns).compactMap { $0?.name })
    }

    var namesByRole: [ImportRole: String] {
        let columns: [ImportRole: Column?] = [
            .id: id, .task: task, .taskNumber: taskNumber, .text: text, .a: a, .b: b, .group: group, .label: label,
            .annotator: annotator,
            .at: at, .prediction: prediction, .score: score, .scores: scores, .model: model,
        ]
        return columns.compactMapValues { $0?.name }
    }

    /// - Parameter taken: The names of the columns that can have no role.
    init(_ whole: Table, _ names: ImportColumns, without taken: Set<String> = []) {
        let table = whole.without(taken)
        let defaults = ImportColumns()
        func column(_ role: ImportRole, or synonyms: [String] = []) -> Column? {
            guard !names.ignored.contains(role) else { return nil }
            let wanted = names[role]
            // Try synonyms only if the user did not specify a name.
            let column =
                ColumnLookup.find(wanted, or: wanted == defaults[role] ? synonyms : [], in: table)
                .flatMap { table[$0] } ?? table.nestedField(wanted)
            return column.map { whole.classLabels?.applied(to: $0) ?? $0 }
        }
        id = column(.id, or: RoleNames.itemIDs)
        // A benchmark numbers its own tasks in `task_id`, and the runs of one task are a group.
        task = column(.task, or: ["task_id"].filter { $0 != names.specified(.group) })
        taskNumber = column(.taskNumber, or: ["task_number"])
        text = column(.text, or: RoleNames.texts)
        a = column(.a)
        b = column(.b)
        group = column(.group)
        label = column(.label, or: RoleNames.labels)
        annotator = column(.annotator, or: RoleNames.annotators)
        perAnnotator = annotator == nil ? VoteColumns.perWorker(in: table, names.specified(.annotator)) ?? [] : []
        at = column(.at, or: ["created_at", "timestamp"])
        prediction = column(.prediction)
        score = column(.score)
        scores = column(.scores)
        model = column(.model)
        source = column(.source)
        sourceSHA256 = column(.sourceSHA256)
        start = column(.start)
        end = column(.end)
        words = column(.words)
        reason = column(.reason, or: [ImportRole.otherReasonColumn])
    }
}

extension Table {
    func without(_ names: Set<String>) -> Table {
        names.isEmpty ? self : Table(columns: columns.filter { !names.contains($0.name) })
    }
}
