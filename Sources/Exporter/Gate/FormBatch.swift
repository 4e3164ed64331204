internal import Consensus
internal import LabelStore
package import QuorumCore
package import TableIO

/// The fields and questions of a form's tasks, as columns for measuring. Lists are JSON, and a file is its key.
package struct FormBatch {
    private let form: Form
    private var cells: [String: NullableTexts] = [:]
    /// The labels of a project of the kind `rating`.
    private var ratings: [Int64] = []

    package init(_ form: Form) { self.form = form }

    package var columns: [Column] {
        (form.fields.map(\.name) + form.questions.map(\.name)).compactMap { name in
            cells[name].map { Column(name: name, storage: .utf8($0.values), validity: $0.validity) }
        } + (ratings.isEmpty ? [] : [Column(name: form.questions[0].name, storage: .int64(ratings))])
    }

    package mutating func append(_ fields: TaskFields) {
        for field in form.fieldsOfCells {
            var value = fields.values[field.name]
            if field.type.isFile {
                let keys = fields.files(in: field).map { JSONTree.string($0.storageKey) }
                value = field.isList ? .array(keys) : keys.first
            }
            cells[field.name, default: NullableTexts()].append(value?.answer)
        }
    }

    mutating func append(_ example: Example) {
        let task = example.task
        append(task.fields)
        if let question = task.view.question {
            guard question.kind != .rating else { return ratings.append(Int64(example.label.label) ?? 0) }
            return cells[question.name, default: NullableTexts()].append(example.label.label)
        }
        for question in form.questions {
            var comments: String { task.comments(on: question).joined().joined(separator: "\n") }
            let cell = question.isVoted ? task.answer.members[question.name]?.answer : comments
            cells[question.name, default: NullableTexts()].append(cell == "" ? nil : cell)
        }
    }
}
