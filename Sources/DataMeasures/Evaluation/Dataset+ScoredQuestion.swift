internal import DatasetReader
internal import QuorumCore

extension Dataset {
    /// The question of a form to score: the named one, or the only one that is voted on and depends on no other's parts.
    func scoredQuestion(named name: String?) throws(DatasetError) -> QuestionSettings? {
        let subject = source ?? splits.first?.path ?? "the data"
        guard let form else {
            if name == nil || name == votes?.question?.name { return nil }
            throw DatasetError("usage", subject, "only a form has questions; leave out \(option: .question)")
        }
        let voted = form.questions.filter(\.isVoted)
        let plain = voted.filter { $0.each == nil && ![.segments, .ranking, .relations].contains($0.kind) }
        let chosen = name.map { name in voted.filter { $0.name == name } } ?? (plain.count == 1 ? plain : voted)
        if chosen.count == 1 { return chosen[0] }
        throw DatasetError(
            "usage", subject,
            "a form is scored by question; choose one with \(option: .question): "
                + "\(voted.map(\.name).joined(separator: ", "))"
        )
    }
}
