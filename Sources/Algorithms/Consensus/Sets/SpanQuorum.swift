public import QuorumCore

/// The quorum rule for labeled spans, which votes on each span separately.
public typealias SpanQuorum = PartQuorum<SpanParts>

/// Clusters the spans in one task's answers.
///
/// A span that matches no earlier one starts a new element and becomes its anchor. A later span votes for the
/// same-label anchor that it overlaps most, if their intersection over union reaches `QuorumPolicy.overlap`. An answer
/// votes at most once per element, and higher overlaps take priority. An element's final bounds are the medians of its
/// spans' bounds.
public struct SpanParts: AnswerParts {
    public static let noun = "span"

    private struct Element {
        let anchor: LabeledSpan
        /// The spans that voted for this element, in submission order.
        var spans: [LabeledSpan]
    }

    private let agree: Int
    private let overlap: Double
    private var elements: [Element] = []
    /// The spans of each answer.
    private var answers: [[LabeledSpan]] = []

    public init(_ policy: QuorumPolicy) {
        agree = policy.agree
        overlap = policy.overlap
    }

    public mutating func elements(of answer: String) -> Set<Int> { Set(elementOfEachSpan(in: answer)) }

    mutating func elementOfEachSpan(in answer: String) -> [Int] {
        let spans = CanonicalAnswer.spans(answer) ?? []
        answers.append(spans)
        let matches = SpanPairs.closest(spans, elements.map(\.anchor), overlap: overlap)
        var included: [Int] = []
        for (index, span) in spans.enumerated() {
            if let match = matches[index] {
                elements[match].spans.append(span)
                included.append(match)
            } else {
                included.append(elements.count)
                elements.append(Element(anchor: span, spans: [span]))
            }
        }
        return included
    }

    public func name(of element: Int) -> String {
        let anchor = elements[element].anchor
        return "\(anchor.label) at \(anchor.start)–\(anchor.end)"
    }

    /// Elements that end up with the same bounds and label are merged.
    public func answer(of chosen: [Int]) -> String {
        CanonicalAnswer.text(spans: Array(Set(chosen.map(span))))
    }

    /// Returns the text that the answers have marked and the accepted spans leave out.
    public func disputes(accepting accepted: [Int], in _: [Set<Int>]) -> [MarkDispute] {
        func extent(of element: Element) -> Range<Int> {
            element.spans.reduce(element.anchor.range) { min($0.lowerBound, $1.start)..<max($0.upperBound, $1.end) }
        }
        let gaps = Self.gaps(in: Set(accepted.map(span)).sorted(), answers: answers, agree: agree, overlap: overlap)
        return MarkDispute.all(at: gaps, extents: elements.map(extent), accepted: accepted)
    }

    /// Votes on whether each character is marked.
    ///
    /// A span that matches one of the label's spans by `overlap` votes with the edges of that span, whatever their labels.
    /// A character that every answer marks is a gap even then.
    static func gaps(in label: [LabeledSpan], answers: [[LabeledSpan]], agree: Int, overlap: Double) -> [MarkVote.Gap] {
        let result = label.map(\.range)
        let matched = answers.map { spans in
            let partners = SpanPairs.closestOfAnyLabel(spans, label, overlap: overlap)
            return spans.indices.map { index in partners[index].map { result[$0] } ?? spans[index].range }
        }
        let gaps = MarkVote.gaps(in: result, answers: matched, agree: agree)
        guard gaps.isEmpty else { return gaps }
        return MarkVote.gaps(in: result, answers: answers.map { $0.map(\.range) }, agree: answers.count)
            .filter(\.isMarked)
    }

    /// The element that each span of a label stands for. Of merged ones, it is the one with the most votes.
    func elements(behind label: [LabeledSpan]) -> [Int?] {
        let numbers = Dictionary(elements.indices.map { (span(of: $0), $0) }) {
            elements[$1].spans.count > elements[$0].spans.count ? $1 : $0
        }
        return label.map { numbers[$0] }
    }

    private func span(of number: Int) -> LabeledSpan {
        let element = elements[number]
        let start = Self.median(element.spans.map(\.start))
        return LabeledSpan(
            start: start, end: max(Self.median(element.spans.map(\.end)), start + 1), label: element.anchor.label)
    }

    /// Returns the lower median.
    private static func median(_ values: [Int]) -> Int { values.sorted()[(values.count - 1) / 2] }
}

extension LabeledSpan {
    /// The characters that the span covers. The range of a malformed span is empty.
    fileprivate var range: Range<Int> { start..<max(start, end) }
}
