internal import QuorumCore
internal import ServiceRecords

/// A model's latest prediction for a found task.
package struct FoundPrediction: Sendable {
    /// Whose predictions a search adds to its tasks.
    package enum Request: Sendable {
        /// Verdicts with their reasons. They are hidden, and recorded as seen, like other people's answers.
        case verdicts(of: String)
        /// Predictions without their reasons. Prefilling shows these to annotators too, so they are hidden only in the
        /// random sample.
        case suggestions(of: String)

        package var model: String {
            switch self {
            case .verdicts(let model), .suggestions(let model): model
            }
        }

        package var hasReasons: Bool { if case .verdicts = self { true } else { false } }
    }

    package let request: Request
    package let label: String
    package let key: String
    package let reason: String?
}

extension ReviewStore.Transaction {
    func addPredictions(_ request: FoundPrediction.Request, to tasks: inout [FoundTask]) throws(StoreError) {
        var latest: [TaskID: (prediction: FoundPrediction, isSecret: Bool)] = [:]
        let rows = try query(tasks.map(\.detail.task.id), after: [request.model]) {
            """
            SELECT t.id, p.label, p.answer_key, p.reason, CASE WHEN \(RandomSample.hasTask) THEN 1 ELSE 0 END
            FROM task t CROSS JOIN prediction p WHERE t.id IN \($0) AND p.task = t.id AND p.model = $1 ORDER BY p.id
            """
        }
        for row in rows {
            let (task, label, key, reason, isSampled) = try row.decode { (row) throws(StoreError) in
                try (
                    row.next(TaskID.self), row.next(String.self), row.next(String.self), row.next(String?.self),
                    row.next(Bool.self)
                )
            }
            let prediction = FoundPrediction(
                request: request, label: label, key: key, reason: request.hasReasons ? reason : nil)
            latest[task] = (prediction, request.hasReasons || isSampled)
        }
        var shown: [TaskID] = []
        for index in tasks.indices {
            let task = tasks[index].detail.task.id
            guard let (prediction, isSecret) = latest[task] else { continue }
            if isSecret, tasks[index].isBlind {
                tasks[index].hidesPrediction = true
            } else {
                tasks[index].prediction = prediction
                if isSecret { shown.append(task) }
            }
        }
        try show(shown)
    }
}
