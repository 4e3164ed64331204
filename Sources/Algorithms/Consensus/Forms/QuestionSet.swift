package import QuorumCore

/// Some of a form's questions, as bits that the database can compare.
///
/// The original questions are only asked together, so they share the first bit. Each added question has the next one,
/// which moving or retiring it does not change.
package struct QuestionSet: OptionSet, Hashable, Sendable {
    package static let originals = QuestionSet(rawValue: 1)
    /// Also those that are yet to be added.
    package static let all = QuestionSet(rawValue: -1)

    package let rawValue: Int64

    package init(rawValue: Int64) { self.rawValue = rawValue }
}

extension Form {
    package func set(of chosen: [QuestionSettings]) -> QuestionSet {
        chosen.reduce([]) { $0.union(bit(of: $1)) }
    }

    /// The questions that a stored answer or label covers.
    package func set(coveredBy stored: String) -> QuestionSet {
        guard hasGrown else { return .originals }
        let answer = FormAnswer(stored)
        return set(of: questions.filter { answer.covers($0, of: self) })
    }

    package func questions(in set: QuestionSet) -> [QuestionSettings] {
        questions.filter { set.contains(bit(of: $0)) }
    }

    private func bit(of question: QuestionSettings) -> QuestionSet {
        guard let addedAt = question.addedAt else { return .originals }
        let earlier = questions.count { other in
            other.addedAt.map { ($0, other.name) < (addedAt, question.name) } ?? false
        }
        return QuestionSet(rawValue: 2 << earlier)
    }
}
