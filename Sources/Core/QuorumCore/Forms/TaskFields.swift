/// The values of a task's fields.
///
/// Those that are not in the chunk itself are members of its metadata, so they are copied, filtered and erased like any
/// imported column.
package struct TaskFields: Sendable, Equatable {
    /// By name. Empty fields are left out, and so is a main recording.
    package private(set) var values: [String: JSONTree] = [:]

    package init(of form: Form, text: String?, metadata: String?, pair: TextPair? = nil) {
        if case let named = form.fieldsInMetadata, !named.isEmpty, let members = metadata.flatMap(JSONTree.init) {
            for field in named where members[field.name] != .null { values[field.name] = members[field.name] }
        }
        if let main = form.fields.first, main.type.isText, !main.isList {
            values[main.name] = text.map(JSONTree.string)
        }
        if let pair { (values["a"], values["b"]) = (.string(pair.a), .string(pair.b)) }
    }

    /// The items of a list, or the turns of a chat.
    package func elements(of field: String) -> [JSONTree] { values[field]?.elements ?? [] }

    /// The items, turns or tool calls that a question is asked about, if its `each` names a field.
    package func elements(askedBy question: QuestionSettings) -> [JSONTree] {
        question.elements(in: question.each.flatMap { values[$0] })
    }

    /// What a question compares, ranks or chooses from in this task.
    package func options(of question: QuestionSettings) -> [JSONTree] {
        question.options.count == 1 ? elements(of: question.options[0]) : question.options.map { values[$0] ?? .null }
    }

    /// The text of a field, an item or a turn.
    package static func text(of value: JSONTree?) -> String? { value?.text ?? value?["content"]?.text }
}
