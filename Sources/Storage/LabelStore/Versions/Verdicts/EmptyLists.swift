package import Consensus
package import QuorumCore

/// The questions whose `each` finds no element in a task, such as a question about the calls of a chat without calls.
///
/// A stored label omits such a question, just as it omits an unanswered one. A `KeepCondition` must tell the two apart.
package struct EmptyLists: Sendable, Hashable {
    private var names: Set<String> = []

    /// Stands for a task in which no field is empty.
    init() {}

    package init(of form: Form, in fields: TaskFields) {
        names = Set(form.testedListQuestions.filter { fields.elements(askedBy: $0).isEmpty }.map(\.name))
    }

    /// Returns the answer with an empty list for each of these questions, and for each question about the spans or
    /// segments of an answer that has none.
    package func marked(in answer: FormAnswer, of form: Form) -> FormAnswer {
        var marked = answer
        for question in form.questions {
            guard let list = question.each else { continue }
            let hasNoRegions = form.regions(of: question) != nil && answer.members[list] == .array([])
            if hasNoRegions || names.contains(question.name) { marked.members[question.name] = .array([]) }
        }
        return marked
    }
}

extension Form {
    /// The questions that a condition can test, and that are asked about each item, turn or tool call of a field.
    var testedListQuestions: [QuestionSettings] {
        questions.filter { $0.each != nil && regions(of: $0) == nil && KeepCondition.choices(of: $0) != nil }
    }
}

extension VersionStore.Transaction {
    /// Returns the empty lists of those tasks that have any. It reads nothing if the form has no question about a list.
    func emptyLists(of tasks: [TaskID], in form: Form) throws(StoreError) -> [TaskID: EmptyLists] {
        guard !form.testedListQuestions.isEmpty else { return [:] }
        var found: [TaskID: EmptyLists] = [:]
        for batch in tasks.batches(of: SettledTasks.pageSize) {
            let rows = try query(batch) {
                "SELECT t.id, c.metadata FROM task t JOIN chunk c ON c.id = t.chunk WHERE t.id IN \($0)"
            }
            for row in rows {
                let (task, metadata) = try row.decode(TaskID.self, String?.self)
                let lists = EmptyLists(of: form, in: TaskFields(of: form, text: nil, metadata: metadata))
                if lists != EmptyLists() { found[task] = lists }
            }
        }
        return found
    }
}
