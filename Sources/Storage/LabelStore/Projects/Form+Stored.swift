internal import QuorumCore
internal import Synchronization

extension Form {
    private static let maxCached = 64
    /// Every label cycle reads its project's form several times.
    private static let cache = Mutex<[String: Form]>([:])

    /// Reads the column `form`.
    static func stored(_ json: String?) throws(StoreError) -> Form? {
        guard let json else { return nil }
        if let form = cache.withLock({ $0[json] }) { return form }
        guard let form = Form(json: json) else { throw StoreError(.corrupt, "A stored form is invalid.") }
        cache.withLock { cache in
            if cache.count >= maxCached { cache.removeAll() }
            cache[json] = form
        }
        return form
    }

    /// The labels of all its questions, by their qualified names.
    var labels: [String] { questions.flatMap { $0.labels.map($0.qualified) } }

    /// The form for a project that has no answers yet.
    var withoutHistory: Form {
        var form = self
        for index in questions.indices {
            form.questions[index].earlierTasks = nil
            form.questions[index].addedAt = nil
            form.questions[index].restoredAt = nil
        }
        return form
    }

    /// The form with these qualified labels in place of its own.
    func withLabels(_ labels: [String]) -> Form {
        var form = self
        for (index, question) in questions.enumerated() {
            form.questions[index].labels = labels.compactMap(question.unqualified)
        }
        return form
    }
}
