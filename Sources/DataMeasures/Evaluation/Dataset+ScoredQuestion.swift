internal import DatasetReader
internal import QuorumCore

extension Dataset {
    /// The question of a form to score: the named one, or the only one that has a single label for each task.
    func scoredQuestion(named name: String?) throws(DatasetError) -> QuestionSettings? {
        let subject = source ?? splits.first?.path ?? "the data"
        guard let form else {
            if name == nil { return nil }
            throw DatasetError("usage", subject, "only a form has questions; leave out --question")
        }
        let scorable = form.questions.filter {
            $0.isVoted && $0.each == nil && ![.segments, .ranking, .relations].contains($0.kind)
        }
        let chosen = scorable.filter { name == nil || $0.name == name }
        if chosen.count == 1 { return chosen[0] }
        let names = scorable.map(\.name).joined(separator: ", ")
        throw DatasetError(
            "usage", subject,
            scorable.isEmpty
                ? "every question has several labels for each task, which cannot be scored; see the model's report"
                : "a form is scored by question; choose one with --question: \(names)")
    }
}
