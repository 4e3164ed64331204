/// The values of a task's fields.
///
/// A main field that is one text or one recording is the task's chunk. Every other value is the member of that name in
/// the chunk's metadata, so it is copied, filtered and erased like any imported column. Only the two texts
/// of a project of the kind `pairwise` are part of the chunk.
package struct TaskFields: Sendable, Equatable {
    /// By name. Empty fields are left out, and so is a main recording.
    package private(set) var values: [String: JSONTree] = [:]

    package init(of form: Form, text: String?, metadata: String?, pair: TextPair? = nil) {
        if case let named = form.named.fields, !named.isEmpty, let members = metadata.flatMap(JSONTree.init) {
            for field in named where members[field.name] != .null { values[field.name] = members[field.name] }
        }
        if let main = form.fields.first, main.type.isText, !main.isList {
            values[main.name] = text.map(JSONTree.string)
        }
        for (field, text) in zip(form.fields.dropFirst(), pair.map { [$0.a, $0.b] } ?? []) {
            values[field.name] = .string(text)
        }
    }

    package init(of form: Form, in content: ChunkContent) {
        let pair: TextPair? = if case .text(let span) = content { span.pair } else { nil }
        self.init(of: form, text: content.text, metadata: content.metadata, pair: pair)
    }

    /// The items of a list, or the turns of a chat.
    package func elements(of field: String, role: String? = nil) -> [JSONTree] {
        (values[field]?.elements ?? []).filter { role == nil || $0["role"]?.text == role }
    }

    /// What a question compares, ranks or chooses from in this task.
    package func options(of question: QuestionSettings) -> [JSONTree] {
        question.options.count == 1 ? elements(of: question.options[0]) : question.options.map { values[$0] ?? .null }
    }

    /// The text of a field, an item or a turn.
    package static func text(of value: JSONTree?) -> String? { value?.text ?? value?["content"]?.text }
}
