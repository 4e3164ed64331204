package import QuorumCore

/// A question of an export, as far as its answers reveal it.
package struct ExportedQuestion: Sendable {
    /// How likely it is that this is the file's main question.
    enum Rank: Comparable {
        /// The field may as well describe the item.
        case uncertain
        case ordinary, main
    }

    /// More distinct values, or longer ones, are not labels.
    private static let (maxLabels, maxLabelBytes) = (500, 100)
    private static let maxScalePoints = 11

    package let name: String
    let rank: Rank
    /// The number of answers by people, models and the gold standard.
    package private(set) var answers = 0
    /// The most people who answered for one item.
    package private(set) var votes = 0
    /// The kinds of question that any answer fits.
    private var fittingKinds: Set<TaskKind> = []
    /// Why the first answer that cannot be read cannot.
    package internal(set) var problem: Message?

    private var items = 0
    private var values: Set<String> = []
    private var hasOtherValues = false
    private var spaces = 0
    private var hasSpans = false
    private var hasSides = false
    private var hasTexts = false
    private var hasNumbers = false
    private var hasSets = false
    private var hasUntyped = false

    package init(name: String) { self.init(name: name, rank: .ordinary) }

    init(name: String, rank: Rank) {
        self.name = name
        self.rank = rank
    }

    /// Adds the answers for one item, of which `votes` are by different people.
    package mutating func add(_ answers: [ExportedAnswer], votes: Int) {
        items += 1
        self.answers += answers.count
        self.votes = max(self.votes, votes)
        for answer in answers { add(answer) }
    }

    private mutating func add(_ answer: ExportedAnswer) {
        switch answer {
        case .labels(let labels):
            insert(labels)
            hasSets = hasSets || labels.count > 1
            if !labels.isEmpty { fittingKinds.formUnion([.classification, .multilabel]) }
        case .decisions(let accepted, let rejected, let areComplete):
            insert(accepted + rejected)
            hasSets = hasSets || accepted.count > 1 || accepted.isEmpty && areComplete
            fittingKinds.formUnion([.classification, .multilabel])
        case .spans(let spans):
            insert(spans.map(\.label))
            hasSpans = true
            fittingKinds.insert(.span)
        case .text:
            hasTexts = true
            fittingKinds.insert(.transcription)
        case .number(let number):
            insert([JSONTree.number(number).name ?? number])
            hasNumbers = true
            fittingKinds.insert(.classification)
        case .side: hasSides = true
        case .untyped(let text):
            insert([text])
            spaces += text.utf8.count { $0 == UInt8(ascii: " ") }
            hasUntyped = true
            fittingKinds.formUnion([.classification, .multilabel, .transcription])
        }
        for kind in [TaskKind.rating, .pairwise] where answer.answer(of: kind) != nil { fittingKinds.insert(kind) }
    }

    private mutating func insert(_ labels: [String]) {
        for label in labels where !values.contains(label) {
            if values.count < Self.maxLabels, label.utf8.count <= Self.maxLabelBytes {
                values.insert(label)
            } else {
                hasOtherValues = true
            }
        }
    }

    package var isUncertain: Bool { rank == .uncertain }

    /// Whether any answer has the shape that a kind of question asks for.
    package func fits(_ kind: TaskKind) -> Bool { fittingKinds.contains(kind) }

    /// Whether people wrote the answers instead of choosing them: they have several words, and rarely repeat.
    package var isFreeText: Bool {
        hasTexts || hasUntyped && (hasOtherValues || spaces >= 2 * answers && 2 * values.count > items)
    }

    /// Whether the answers have several words, be they written or chosen.
    var isWordy: Bool { isFreeText || hasUntyped && spaces >= 2 * answers }

    /// The labels that the answers use.
    package var labels: [String] {
        guard !isFreeText, !hasSides else { return [] }
        guard let points else { return values.sorted() }
        return points.map { "\($0)" }
    }

    /// The lowest to the highest answer, if all are whole numbers that a scale could have.
    package var scale: ClosedRange<Int>? {
        guard !hasSets, !hasSpans, let points, let low = points.first, let high = points.last,
            hasNumbers || high - low < Self.maxScalePoints
        else { return nil }
        return low...high
    }

    /// The answers in order, if all are small whole numbers.
    private var points: [Int]? {
        let numbers = values.compactMap { Int16(LabelSpellings.key($0)).map(Int.init) }
        let hasCodes = values.contains { $0.hasPrefix("0") && LabelSpellings.key($0) != "0" }
        return numbers.count == values.count && !hasCodes ? Set(numbers).sorted() : nil
    }

    /// The kinds of question that suit all answers, the most likely first.
    package var kinds: [TaskKind] {
        if hasSpans { return [.span] }
        if hasSides { return [.pairwise] }
        if isFreeText { return [.transcription] }
        if hasSets { return [.multilabel] }
        guard !values.isEmpty else { return [] }
        guard let scale else { return [.classification, .multilabel] }
        return scale.lowerBound == 0 && scale.upperBound <= 1
            ? [.classification, .rating] : [.rating, .classification]
    }

    func usesAny(of labels: [String]) -> Bool {
        !Set(labels.map(LabelSpellings.key)).isDisjoint(with: values.map(LabelSpellings.key))
    }

    /// Whether most of the labels that the answers use are among `labels`.
    func mostlyUses(_ labels: [String]) -> Bool {
        let known = Set(labels.map(LabelSpellings.key))
        return !hasOtherValues && 2 * values.count { known.contains(LabelSpellings.key($0)) } > values.count
    }
}
