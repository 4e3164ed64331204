internal import Consensus
internal import QuorumCore

/// Carries a change of spelling from a task's label over to the answers and decisions behind it.
struct Respelling {
    private let change: SpellingChange
    private let form: Form
    private let oldLabel: FormAnswer
    private let newLabel: FormAnswer

    init(_ change: SpellingChange, from oldLabel: String, to newLabel: String, of form: Form) {
        self.change = change
        self.form = form
        self.oldLabel = form.values(in: oldLabel)
        self.newLabel = form.values(in: newLabel)
    }

    /// Returns a stored answer with the new spelling. If it matched the old label, it matches the new one.
    func applied(to answer: String) -> String {
        let original = form.values(in: answer)
        var values = original
        for question in form.transcriptQuestions {
            let transcripts = original[question].enumerated().map { element, text in
                text.map { applied(to: $0, of: question, element: element) }
            }
            if transcripts != original[question] { values[question] = transcripts }
        }
        return values == original ? answer : form.answer(of: values)
    }

    private func applied(to text: String, of question: QuestionSettings, element: Int) -> String {
        guard let old = oldLabel[question, element], let new = newLabel[question, element], old != new else {
            return text
        }
        if text == old { return new }
        let key = question.question.key(of:)
        var changed = change.applied(to: text)
        // The vote may ignore the capitals that the change asks for.
        if changed == text, key(text.uppercased()) == key(text.lowercased()) {
            changed = change.ignoringCase.applied(to: text)
        }
        // It may also ignore the punctuation that keeps the change from matching.
        return key(text) == key(old) && key(changed) != key(new) ? new : changed
    }
}

extension Form {
    /// Returns the transcripts of a stored answer as a JSON object, without its comments and other values.
    func transcripts(in answer: String) -> String {
        let names = Set(transcriptQuestions.map(\.name))
        return JSONTree.object(values(in: answer).members.filter { names.contains($0.key) }).json
    }

    /// Returns a stored answer with the result of `transcripts(in:)` in the place of its own transcripts.
    func restoring(transcripts: String, in answer: String) -> String {
        var values = values(in: answer)
        for (name, value) in FormAnswer(transcripts).members where values.members[name] != nil {
            values.members[name] = value
        }
        return self.answer(of: values)
    }
}
