package import QuorumCore

/// An answer in its stored form, with its key.
package typealias KeyedAnswer = (answer: String, key: String)

/// A shape of answer: how it is validated, keyed, decided, explained and compared.
///
/// Other modules ask `Project.question`, and derive columns and schemas from `valueType`. A new shape is one file in this
/// folder and a line in `QuestionSettings.question`.
package protocol Question: Sendable {
    var valueType: ValueType { get }

    /// Whether `canonical` reads the task's text or fields.
    var needsContent: Bool { get }

    /// Validates an answer and returns its stored form, in which equal answers are equal strings.
    func canonical(_ answer: String, in context: AnswerContext) throws(AnswerError) -> String

    /// A stored answer without the differences that do not count.
    func key(of answer: String) -> String

    /// Applies the policy to answers in submission order.
    func decide(_ answers: [KeyedAnswer], policy: QuorumPolicy) -> QuorumDecision

    /// Adds answers until they settle or contest the question. `votes` is the number that this took.
    ///
    /// - Parameter openPrefix: How many answers are known to leave it open.
    func replay(_ answers: [KeyedAnswer], policy: QuorumPolicy, openPrefix: Int) -> (
        decision: QuorumDecision, votes: Int
    )

    /// Why these answers settle it, contest it or leave it open.
    func reason(for answers: [KeyedAnswer], policy: QuorumPolicy) -> String

    /// What an expert needs beside the answers to see where they differ.
    func details(of answers: [KeyedAnswer], policy: QuorumPolicy) -> JSONTree?

    /// Whether an answer is close enough to a label to count as a vote for it. Both are keys, here and below.
    func supports(_ key: String, label: String) -> Bool

    /// Whether one expert's label confirms another's.
    func confirms(_ key: String, decision: String) -> Bool

    /// Whether an answer has no error of substance. Gold, the accuracy of models and the acceptance of predictions ask this.
    func isCorrect(_ key: String, truth: String) -> Bool

    /// Whether people have altered a draft in any way that the key records.
    func isChanged(_ key: String, from draft: String) -> Bool

    /// How close an answer is to another, from 0 to 1.
    func score(_ key: String, truth: String) -> Double

    /// What an answer and the truth say to each question that both have.
    func comparisons(_ key: String, truth: String) -> [AnswerComparison]
    /// The pairs of labels or words of which each answer has one in place of the other.
    func confusions(_ key: String, _ other: String) -> [(String, String)]

    /// The project's labels that an answer uses.
    func labels(in answer: String) -> Set<String>

    /// Renames labels. Parts that become equal are kept once.
    func replacingLabels(in answer: String, by successors: [String: String]) -> String
}

/// Any question but a whole form.
package protocol SingleQuestion: Question {
    var settings: QuestionSettings { get }
}

extension SingleQuestion {
    package func comparisons(_ key: String, truth: String) -> [AnswerComparison] {
        [AnswerComparison(settings: settings, key: key, truth: truth)]
    }
}

extension Question {
    package var needsContent: Bool { false }

    package func key(of answer: String) -> String { answer }

    package func replay(
        _ answers: [KeyedAnswer], policy: QuorumPolicy, openPrefix: Int
    ) -> (decision: QuorumDecision, votes: Int) {
        QuorumDecision.replay(answers, openPrefix: openPrefix) { decide($0, policy: policy) }
    }

    package func details(of answers: [KeyedAnswer], policy: QuorumPolicy) -> JSONTree? { nil }

    package func confirms(_ key: String, decision: String) -> Bool { key == decision }

    package func supports(_ key: String, label: String) -> Bool { key == label }

    package func isCorrect(_ key: String, truth: String) -> Bool { key == truth }

    package func isChanged(_ key: String, from draft: String) -> Bool { key != draft }

    package func score(_ key: String, truth: String) -> Double { key == truth ? 1 : 0 }

    package func confusions(_ key: String, _ other: String) -> [(String, String)] {
        supports(key, label: other) ? [] : [(key, other)]
    }

    package func labels(in answer: String) -> Set<String> { [] }

    package func replacingLabels(in answer: String, by successors: [String: String]) -> String { answer }

    /// The F1 score of two answers that have `total` parts together.
    static func f1(matches: Int, total: Int) -> Double { total == 0 ? 1 : Double(2 * matches) / Double(total) }

    static func f1<Part>(_ parts: Set<Part>, _ others: Set<Part>) -> Double {
        f1(matches: parts.intersection(others).count, total: parts.count + others.count)
    }

    /// The two labels in which two sets differ, if each has one that the other lacks.
    static func soleDifference(_ first: Set<String>, _ second: Set<String>) -> [(String, String)] {
        let (onlyFirst, onlySecond) = (first.subtracting(second), second.subtracting(first))
        return onlyFirst.count == 1 && onlySecond.count == 1 ? Array(zip(onlyFirst, onlySecond)) : []
    }
}

extension QuestionSettings {
    package var question: any Question {
        switch kind {
        case _ where kind.isChoice && !options.isEmpty: OptionQuestion(settings: self)
        case _ where matching.match == .path: TaxonomyQuestion(settings: self)
        case .transcription, .text: TextQuestion(settings: self)
        // Without their form, its answers can only be compared as a whole.
        case .classification, .form: ChoiceQuestion(settings: self)
        case .multilabel: LabelSetQuestion(settings: self)
        case .rating: RatingQuestion(settings: self)
        case .span: SpanQuestion(settings: self)
        case .segments: SegmentQuestion(settings: self)
        case .pairwise, .ranking: RankingQuestion(settings: self)
        case .relations: RelationQuestion(settings: self)
        }
    }
}

extension Form {
    /// How its stored answers are validated and decided. Those of a project of one kind need no parsing as a form.
    package func question(agree: Int) -> any Question { bareQuestion?.question ?? FormQuestion(self, agree: agree) }
}

extension QuorumPolicy {
    /// A question whose answers can be matched in this way.
    var question: any Question {
        let kind = match == .answer ? nil : TaskKind.allCases.first { $0.matches.contains(match) }
        return QuestionSettings(kind: kind ?? .classification, matching: Matching(self)).question
    }
}
