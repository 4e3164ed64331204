package import QuorumCore

/// What an answer and the truth say to one question, or to one of its elements. nil stands for a blank.
package struct AnswerComparison: Sendable {
    package let settings: QuestionSettings
    package let key: String?
    package let truth: String?

    /// The result of `measure`, or of `ifBlank` for whether both are blank.
    private func compare<Value>(_ measure: (any Question, String, String) -> Value, ifBlank: (Bool) -> Value) -> Value {
        guard let key, let truth else { return ifBlank(key == nil && truth == nil) }
        return measure(settings.question, key, truth)
    }

    package var isSupport: Bool { compare({ $0.supports($1, label: $2) }, ifBlank: \.self) }
    var isConfirmation: Bool { compare({ $0.confirms($1, decision: $2) }, ifBlank: \.self) }
    package var isCorrect: Bool { compare({ $0.isCorrect($1, truth: $2) }, ifBlank: \.self) }
    var isChange: Bool { compare({ $0.isChanged($2, from: $1) }, ifBlank: !) }
    package var score: Double { compare({ $0.score($1, truth: $2) }, ifBlank: { $0 ? 1 : 0 }) }

    /// Gold tests only the values that it has, and no text that is verified, since many texts are right.
    package var countsForGold: Bool { truth != nil && settings.matching.match != .verify }
}

extension [AnswerComparison] {
    /// The mean score, in which each question counts equally, however many elements it has. nil if there is none.
    package var score: Double? {
        guard count > 1 else { return first?.score }
        var (names, scores): ([String], [String: [Double]]) = ([], [:])
        for compared in self {
            if scores[compared.settings.name] == nil { names.append(compared.settings.name) }
            scores[compared.settings.name, default: []].append(compared.score)
        }
        func mean(_ values: [Double]) -> Double { values.reduce(0, +) / Double(values.count) }
        return mean(names.compactMap { scores[$0].map(mean) })
    }

    /// What says how reliable a person is. Verified texts do not: whoever comes first has to write, and whoever accepts
    /// anything always agrees.
    package var blind: [AnswerComparison] { filter { $0.settings.matching.match != .verify } }
}
