internal import Consensus
package import QuorumCore
package import ServiceRecords

/// The prediction that an annotator's answer is prefilled with.
package struct Suggestion: Sendable, Hashable {
    package let label: String
    /// Empty unless the model gave a confidence for each word.
    package let words: [WordConfidence]
    /// The words of a transcript, in seconds of its chunk. Empty unless their times are known.
    package var times: [TimedText] = []
}

extension Prediction {
    /// The name, in place of a model's, of drafts that are parts of a text that was aligned with its recording.
    package static let alignedText = "aligned-text"
}

extension Suggestion: RowRecord {
    /// Columns of `prediction p`.
    static let columns: ColumnList = "p.label, p.words"

    init(row: inout Row) throws(StoreError) {
        try self.init(label: row.next(), words: [WordConfidence](stored: row.next()))
    }
}

extension [WordConfidence] {
    /// The value of `prediction.words`.
    var stored: String? {
        isEmpty ? nil : "[" + map { "[\($0.start),\($0.end),\($0.confidence)]" }.joined(separator: ",") + "]"
    }

    fileprivate init(stored text: String?) {
        self = (text.flatMap(JSONTree.init)?.elements ?? []).compactMap { word in
            guard let parts = word.elements, parts.count == 3, let start = parts[0].integer, let end = parts[1].integer,
                let confidence = parts[2].numeral.flatMap(Double.init)
            else { return nil }
            return WordConfidence(start: start, end: end, confidence: confidence)
        }
    }
}

extension LabelingStore.Transaction {
    /// The prediction to suggest: the latest one, but a part of the true text before any recogniser's guess.
    ///
    /// A run over labeled tasks reaches the gold tasks before the open ones. A suggestion from such a run would give a gold
    /// task away, so it is passed over until the model has been run on the open tasks too.
    func lastPrediction(of task: LockedTask) throws(StoreError) -> Prediction? {
        let isAheadOfOpenTasks = """
            (EXISTS (SELECT 1 FROM model_task m JOIN model_run r ON r.id = m.run
                     WHERE m.task = p.task AND m.model = p.model AND r.scope = '\(RunScope.labeled)')
             AND NOT EXISTS (SELECT 1 FROM model_run r
                             WHERE r.project = (SELECT t.project FROM task t WHERE t.id = $1)
                                 AND r.model = p.model AND r.first_task = 0
                                 AND r.scope <> '\(RunScope.labeled)' AND r.predicted > 0))
            """
        return try fetchFirst(
            """
            SELECT \(Prediction.columns) FROM prediction p WHERE p.task = $1 AND NOT \(BuiltInModel.wrote("p"))
                \(task.isGold ? "AND NOT \(isAheadOfOpenTasks)" : "")
            ORDER BY p.model = $2 DESC, p.id DESC LIMIT 1
            """, task.id, Prediction.alignedText)
    }

    /// Returns the prediction that an assignment's answer is prefilled with, and what other models had said by then to
    /// the questions that it leaves out.
    func suggestion(with assignment: AssignmentID, in form: Form) throws(StoreError) -> Suggestion? {
        var own: Suggestion? = try fetchFirst(
            "SELECT \(Suggestion.columns) FROM assignment a JOIN prediction p ON p.id = a.prediction WHERE a.id = $1",
            assignment)
        if form.kind == .transcription, let transcript = own?.label {
            own?.times = try wordTimes(of: transcript, with: assignment)
        }
        guard let own, form.questions.count > 1 else { return own }
        let others: [String] = try fetchAll(
            """
            SELECT label FROM prediction WHERE id IN (
                SELECT MAX(q.id) FROM assignment a JOIN prediction p ON p.id = a.prediction
                JOIN prediction q ON q.task = p.task AND q.id < p.id AND q.model <> p.model
                WHERE a.id = $1 AND NOT \(BuiltInModel.wrote("q")) GROUP BY q.model)
            ORDER BY id DESC
            """, assignment)
        return FormQuestion(form, agree: 1).merging([own.label] + others).map {
            Suggestion(label: $0, words: own.words)
        }
    }

    /// Returns the words of the chunk's latest timing that spells the transcript, in seconds of the chunk.
    ///
    /// A timing with other words is never used, because it may have been imported with a gold label or an answer.
    private func wordTimes(of transcript: String, with assignment: AssignmentID) throws(StoreError) -> [TimedText] {
        func letters(of text: String) -> [Unicode.Scalar] {
            text.unicodeScalars.filter { $0.properties.isAlphabetic || $0.properties.numericType != nil }
        }
        let rows = try query(
            """
            SELECT m.parts, c.start_time, c.end_time FROM assignment a JOIN task t ON t.id = a.task
            JOIN chunk c ON c.id = t.chunk JOIN chunk_timing m ON m.chunk = c.id WHERE a.id = $1 ORDER BY m.id DESC
            """, [assignment])
        for row in rows {
            let (json, start, end) = try row.decode(String.self, Double.self, Double.self)
            let words = (JSONTree(json)?.elements ?? []).compactMap(TimedText.init(stored:)).filter { $0.kind != .cue }
            guard words.flatMap({ letters(of: $0.text) }) == letters(of: transcript) else { continue }
            return words.map { $0.clamped(to: start...max(start, end)).moved(by: -start) }
        }
        return []
    }
}
