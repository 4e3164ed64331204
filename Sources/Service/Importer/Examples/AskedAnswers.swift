internal import DatasetReader
internal import QuorumCore

/// The answers that a question allows, for recognising the columns that already hold them.
struct AskedAnswers {
    private static let sampleSize = 200
    /// A longer text says more than its label.
    private static let maxSentenceBytes = 120
    private static let maxLabelWords = 3
    private static let labelWords: Set<Substring> = [
        "label", "labels", "verdict", "judgment", "judgement", "grade", "annotation", "annotations",
    ]

    private let labels: Set<String>
    private let scale: RatingScale?

    init(_ question: QuestionSettings) {
        labels = Set(question.labels.map(Self.key))
        scale = question.scale
    }

    /// Whether the labels are letters or numbers, by which a model would choose one of an item's options.
    var namesChoices: Bool { !labels.isEmpty && labels.allSatisfy { $0.count == 1 } }

    static func namesLabel(_ column: String) -> Bool {
        ColumnName.snakeCased(column).split(separator: "_").contains(where: labelWords.contains)
    }

    /// Returns whether at least half of the filled cells are such answers, judging by a sample. If the cells recur, a
    /// sentence that names an answer counts too, such as "The sentiment is positive."
    func fill(rows: Int, cell: (Int) -> String?) -> Bool {
        let cells = stride(from: 0, to: rows, by: rows / Self.sampleSize + 1).compactMap(cell).filter { !$0.isEmpty }
        let recur = 2 * Set(cells).count <= cells.count
        return !cells.isEmpty && 2 * cells.count { contains($0) || recur && isNamed(in: $0) } >= cells.count
    }

    /// A single letter is no sign of an answer, because `a` and `I` are words.
    private func isNamed(in sentence: String) -> Bool {
        guard sentence.utf8.count <= Self.maxSentenceBytes, !namesChoices else { return false }
        let words = sentence.split { !$0.isLetter && !$0.isNumber }
        return words.indices.contains { start in
            (1...Self.maxLabelWords).contains { contains(words[start...].prefix($0).joined(separator: " ")) }
        }
    }

    /// Returns whether a text is a label, a list of labels, or a number on the scale.
    func contains(_ text: String) -> Bool {
        if let scale {
            return Double(text.trimmed).map((Double(scale.lowest)...Double(scale.highest)).contains) ?? false
        }
        if labels.contains(Self.key(text)) { return true }
        let value = JSONTree.string(text).decoded
        let listed = (value.elements ?? value.members.map { Array($0.values) })?.map(\.cell)
        let items = listed ?? text.split { ",;|".contains($0) }.map(String.init)
        return !items.isEmpty && items.allSatisfy { labels.contains(Self.key($0)) }
    }

    /// Ignores case and punctuation, so that `Not spam.` is `not_spam`.
    private static func key(_ text: String) -> String {
        let letters = text.lowercased().filter { $0.isLetter || $0.isNumber }
        return letters.isEmpty ? text : letters
    }
}
