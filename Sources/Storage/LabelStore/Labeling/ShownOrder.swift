package import QuorumCore
package import ServiceRecords

/// Decides which of several texts a person sees first. People favour a position, and shuffling evens that out.
package enum ShownOrder {
    /// Whether `b` comes first. It is the same on every request, and true for about half of the people and tasks.
    package static func areSwapped(in task: TaskID, for annotator: UserID) -> Bool {
        SplitMix64.mix(seed(task, annotator)) & 1 == 1
    }

    /// The positions of the options of each ranking, by question. Those with the same options have the same order.
    package static func rankings(of form: Form, _ content: ChunkContent, in task: TaskID, for annotator: UserID)
        -> [String:
        [Int]]?
    {
        let questions = form.questions.filter { $0.kind == .ranking }
        guard !questions.isEmpty else { return nil }
        let fields = TaskFields(of: form, in: content)
        return questions.reduce(into: [:]) { orders, question in
            orders[question.name] = positions(of: question, fields, in: task, for: annotator)
        }
    }

    static func positions(
        of ranking: QuestionSettings, _ fields: TaskFields, in task: TaskID, for annotator: UserID
    ) -> [Int] {
        let count = max(ranking.labels.count, fields.options(of: ranking).count)
        var generator = SplitMix64(seed: seed(task, annotator))
        let sides = areSwapped(in: task, for: annotator) ? [1, 0] : [0, 1]
        return count == 2 ? sides : (0..<count).shuffled(using: &generator)
    }

    /// The order says nothing about which text was written first.
    package static func shuffled(_ texts: [String], in task: TaskID, for annotator: UserID) -> [String] {
        var generator = SplitMix64(seed: seed(task, annotator))
        return texts.sorted().shuffled(using: &generator)
    }

    private static func seed(_ task: TaskID, _ annotator: UserID) -> UInt64 {
        SplitMix64.mix(UInt64(truncatingIfNeeded: task.value)) ^ UInt64(truncatingIfNeeded: annotator.value)
    }
}
