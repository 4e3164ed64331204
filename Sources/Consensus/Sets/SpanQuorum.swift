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

    private let overlap: Double
    private var elements: [Element] = []

    public init(_ policy: QuorumPolicy) {
        overlap = policy.overlap
    }

    public mutating func elements(of answer: String) -> Set<Int> {
        let spans = CanonicalAnswer.spans(answer) ?? []
        let matches = SpanPairs.closest(spans, elements.map(\.anchor), overlap: overlap)
        var included: Set<Int> = []
        for (index, span) in spans.enumerated() {
            if let match = matches[index] {
                elements[match].spans.append(span)
                included.insert(match)
            } else {
                included.insert(elements.count)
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
        let spans = chosen.map { number in
            let element = elements[number]
            let start = Self.median(element.spans.map(\.start))
            return LabeledSpan(
                start: start, end: max(Self.median(element.spans.map(\.end)), start + 1), label: element.anchor.label)
        }
        return CanonicalAnswer.text(spans: Array(Set(spans)))
    }

    /// Returns the lower median.
    private static func median(_ values: [Int]) -> Int { values.sorted()[(values.count - 1) / 2] }
}
