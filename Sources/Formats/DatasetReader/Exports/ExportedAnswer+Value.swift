package import QuorumCore

extension ExportedAnswer {
    package struct Unreadable: Error {
        let reason: Message

        static let misplacedSpan = Unreadable(reason: "a span does not match the text")
        static let unknownShape = Unreadable(reason: "it is not a label, a number, a text or a list of spans")
    }

    /// The keys under which forms wrap an answer.
    private static let wrappers = ["label", "labels", "entities", "choices"]

    /// Reads the value of an answer field, in any of the shapes that tools give it.
    ///
    /// - Parameter text: the text that spans refer to.
    package init(_ value: JSONTree, about text: String?) throws(Unreadable) {
        switch value {
        case .string(let string): self = .untyped(string)
        case .number(let number): self = .number(number)
        case .bool(let flag): self = .untyped("\(flag)")
        case .array(let elements):
            let labels = elements.compactMap(\.name)
            self = labels.count == elements.count ? .labels(labels) : .spans(try Self.spans(elements, in: text))
        case .object(let members) where members.values.allSatisfy({ $0.lenientBool != nil }) && members["label"] == nil:
            self = .labels(members.filter { $0.value.lenientBool == true }.keys.sorted())
        case .object(let members):
            guard let wrapped = Self.wrappers.lazy.compactMap({ members[$0] }).first else { throw .unknownShape }
            try self.init(wrapped, about: text)
        case .null: throw .unknownShape
        }
    }

    /// Whether a value has the form of a span.
    static func isSpan(_ value: JSONTree) -> Bool { span(value) != nil }

    static func spans(_ elements: [JSONTree], in text: String?) throws(Unreadable) -> [LabeledSpan] {
        guard !elements.isEmpty else { return [] }
        let locator = text.map(SpanLocator.init)
        return try elements.map { (element) throws(Unreadable) in
            guard let span = span(element) else { throw .unknownShape }
            guard let range = locator?.range(span.start, span.end, words: element["text"]?.text) else {
                throw .misplacedSpan
            }
            return LabeledSpan(start: range.lowerBound, end: range.upperBound, label: span.label)
        }
    }

    /// Parses `[0, 4, "person"]` or an equivalent object.
    private static func span(_ value: JSONTree) -> LabeledSpan? {
        func member(_ names: String...) -> JSONTree? { names.lazy.compactMap { value[$0] }.first }
        let (start, end, label): (JSONTree?, JSONTree?, JSONTree?) =
            if let parts = value.elements, parts.count == 3, parts[2].text != nil {
                (parts[0], parts[1], parts[2])
            } else {
                (
                    member("start", "start_offset", "startOffset"), member("end", "end_offset", "endOffset"),
                    member("label")
                )
            }
        guard let start = start?.lenientInteger, let end = end?.lenientInteger, let label = label?.name else {
            return nil
        }
        return LabeledSpan(start: start, end: end, label: label)
    }
}
