internal import Consensus
package import QuorumCore
package import TableIO

/// The fields and questions of a form's tasks, as columns for measuring. Lists are JSON, and a file is its key.
package struct FormBatch {
    private let form: Form
    private var cells: [String: NullableTexts] = [:]

    package init(_ form: Form) { self.form = form }

    package var columns: [Column] {
        (form.fields.map(\.name) + form.questions.map(\.name)).compactMap { name in
            cells[name].map { Column(name: name, storage: .utf8($0.values), validity: $0.validity) }
        }
    }

    package mutating func append(_ fields: TaskFields) {
        for field in form.fields.dropFirst(form.medium == .audio ? 1 : 0) {
            var value = fields.values[field.name]
            if field.type.isFile {
                let keys = fields.files(in: field).map { JSONTree.string($0.key) }
                value = field.isList ? .array(keys) : keys.first
            }
            cells[field.name, default: NullableTexts()].append(value?.answer)
        }
    }

    mutating func append(_ task: FormTask) {
        append(task.fields)
        for question in form.questions {
            var comments: String { task.comments(on: question).joined().joined(separator: "\n") }
            let cell = question.isVoted ? task.answer.members[question.name]?.answer : comments
            cells[question.name, default: NullableTexts()].append(cell == "" ? nil : cell)
        }
    }
}
