import Consensus
import QuorumCore

/// What a chat model may write about one item: a `ValueType` with the lengths of its lists, and with quotes for spans.
indirect enum ChatValue {
    case text(maxLength: Int)
    /// The text that precedes the answer; see `ChatReason`.
    case reason
    case choice([String])
    case integer(ClosedRange<Int>?)
    case list(ChatValue, count: ClosedRange<Int>)
    case quotes(labels: [String], textBytes: Int)
    case object([(name: String, value: ChatValue)])
    case nullable(ChatValue)

    private static let usualTokens = 256

    init(_ question: QuestionSettings, about text: String) {
        self =
            question.kind == .span
            ? .quotes(labels: question.labels, textBytes: text.utf8.count) : ChatValue(question.question.valueType)
    }

    private init(_ type: ValueType) {
        switch type {
        case .text(let maxLength): self = .text(maxLength: maxLength)
        case .choice(let labels): self = .choice(labels)
        case .integer(let points): self = .integer(points)
        case .list(.choice(let labels)): self = .list(.choice(labels), count: 0...labels.count)
        case .list(let element): self = .list(ChatValue(element), count: 0...Form.maxElements)
        case .record(let members): self = .object(members.map { ($0.name, ChatValue($0.type)) })
        case .optional(let type): self = .nullable(ChatValue(type))
        }
    }

    /// Describes it in the instructions, which also list the labels.
    var words: String {
        switch self {
        case .text, .reason: "a text"
        case .choice: "one of the labels"
        case .integer(let points):
            "a whole number" + (points.map { " from \($0.lowerBound) to \($0.upperBound)" } ?? "")
        case .list(.choice, _): "the list of the labels that fit"
        case .list(let element, _): "a list in which each element is \(element.words)"
        case .quotes: #"a list of objects, each with the words as "text", their "occurrence" and their "label""#
        case .object(let members):
            "an object with " + members.map { "\($0.value.words) as \($0.name.quoted)" }.joined(separator: ", ")
        case .nullable(let value): "\(value.words), or null"
        }
    }

    /// Few texts have more than one span in ten words.
    var expectedTokens: Int {
        switch self {
        case .text, .reason, .choice, .integer: Self.usualTokens
        case .list(let element, let count): max(1, count.lowerBound) * element.expectedTokens
        case .quotes(_, let textBytes): Self.usualTokens + textBytes / 2
        case .object(let members): members.reduce(0) { $0 + $1.value.expectedTokens }
        case .nullable(let value): value.expectedTokens
        }
    }

    /// At one token per byte. The room that is left around each value is enough for a number or a side.
    var maxTokens: Int {
        switch self {
        case .text(let maxLength): maxLength
        case .reason: ChatReason.maxLength
        case .choice(let labels): labels == TaskKind.pairwise.fixedLabels ? 0 : labels.map(\.utf8.count).max() ?? 0
        case .integer: 0
        case .list(.choice(let labels), let count) where count == 0...labels.count:
            labels.reduce(0) { $0 + $1.utf8.count + 4 }
        case .list(let element, let count): count.upperBound * (element.maxTokens + 8)
        case .quotes(let labels, let textBytes):
            textBytes + Self.maxSpans(inBytes: textBytes) * (32 + (labels.map(\.utf8.count).max() ?? 0))
        case .object(let members): members.map { $0.name.utf8.count + $0.value.maxTokens }.reduce(16 * members.count, +)
        case .nullable(let value): value.maxTokens
        }
    }

    /// Whether another choice starts with this one, as 10 does with 1.
    func hasLongerChoice(than value: JSONTree) -> Bool {
        let choice = value.text ?? value.json
        return switch self {
        case .choice(let labels): labels.contains { $0 != choice && $0.utf8.starts(with: choice.utf8) }
        case .integer(let points?): ChatValue.choice(points.map { String($0) }).hasLongerChoice(than: value)
        case .nullable(let wrapped): wrapped.hasLongerChoice(than: value)
        default: false
        }
    }

    /// At least one span for every three bytes, which is a short word or a Chinese character. It is a power of two,
    /// because servers compile each new schema.
    static func maxSpans(inBytes length: Int) -> Int {
        var count = 8
        while count < length / 3 { count *= 2 }
        return min(count, AnswerSchema.maxSpans)
    }
}
