internal import QuorumCore

/// Matches the spans of two answers one to one.
enum SpanPairs {
    /// Greedily pairs spans that have the same label, highest overlap first. Ties go to the lowest indices.
    ///
    /// Two spans that are each other's best choice are such a pair. Following best choices until they meet (a
    /// nearest-neighbour chain) finds them without listing all overlapping pairs, of which there can be a million.
    ///
    /// - Parameter overlap: The minimum intersection over union of a pair, above 0.
    /// - Returns: A map from the index of each matched span to its partner's index in `others`.
    /// - Complexity: O(*n* log *n* + *n c*) for *n* spans that each start near *c* others.
    static func closest(_ spans: [LabeledSpan], _ others: [LabeledSpan], overlap: Double) -> [Int: Int] {
        var labels: [String: Int] = [:]
        var sides = [FreeSpans(spans, labels: &labels), FreeSpans(others, labels: &labels)]
        var partners: [Int: Int] = [:]
        for (index, first) in sides[0].sorted.enumerated() where partners[first.index] == nil {
            // Positions in `sorted`, from the two sides in turn.
            var chain = [index]
            while let last = chain.last {
                let side = (chain.count - 1) % 2
                let span = sides[side].sorted[last]
                guard let best = sides[1 - side].best(for: span, overlap: overlap) else { break }
                guard best == chain.dropLast().last else {
                    chain.append(best)
                    continue
                }
                let partner = sides[1 - side].sorted[best]
                partners[side == 0 ? span.index : partner.index] = side == 0 ? partner.index : span.index
                sides[side].isTaken[last] = true
                sides[1 - side].isTaken[best] = true
                chain.removeLast(2)
            }
        }
        return partners
    }

    /// Pairs spans as `closest` does, but whatever their labels.
    static func closestOfAnyLabel(_ spans: [LabeledSpan], _ others: [LabeledSpan], overlap: Double) -> [Int: Int] {
        func unlabeled(_ span: LabeledSpan) -> LabeledSpan { LabeledSpan(start: span.start, end: span.end, label: "") }
        return closest(spans.map(unlabeled), others.map(unlabeled), overlap: overlap)
    }
}

/// One answer's spans, sorted by label and start.
private struct FreeSpans {
    struct Span {
        let index, label, start, end: Int
    }

    let sorted: [Span]
    var isTaken: [Bool]

    init(_ spans: [LabeledSpan], labels: inout [String: Int]) {
        sorted = spans.enumerated().map { index, span in
            let label = labels[span.label] ?? labels.count
            labels[span.label] = label
            return Span(index: index, label: label, start: span.start, end: span.end)
        }.sorted { ($0.label, $0.start) < ($1.label, $1.start) }
        isTaken = Array(repeating: false, count: spans.count)
    }

    /// The position of the free span that overlaps `span` most, if that reaches `overlap`.
    func best(for span: Span, overlap: Double) -> Int? {
        // Starts that lie further apart leave too much of the union uncovered.
        let reach = (Double(span.end) - Double(span.start)) * (1 / overlap - 1) + 1
        var (position, end) = (0, sorted.count)
        while position < end {
            let middle = (position + end) / 2
            let isBefore =
                (sorted[middle].label, Double(sorted[middle].start)) < (span.label, Double(span.start) - reach)
            if isBefore { position = middle + 1 } else { end = middle }
        }
        var best: (position: Int?, overlap: Double, index: Int) = (nil, overlap, .max)
        for position in position..<sorted.count where !isTaken[position] {
            let other = sorted[position]
            guard other.label == span.label, other.start < span.end else { break }
            let common = min(span.end, other.end) - max(span.start, other.start)
            guard common > 0 else { continue }
            let share = Double(common) / Double(max(span.end, other.end) - min(span.start, other.start))
            if share > best.overlap || share == best.overlap && other.index < best.index {
                best = (position, share, other.index)
            }
        }
        return best.position
    }
}
