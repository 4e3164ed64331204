/// The vote on whether something is marked at all, whatever its label.
///
/// Three people who give the same words three labels outvote each other on every label. This vote finds that they all
/// marked the words, so that the result cannot leave the words out.
///
/// A mark is a range of positions, such as characters or frames. Marks can be nested, so an answer votes for a position
/// if it has more marks there than the result has. The first side to reach the quorum wins the position.
enum MarkVote {
    /// Positions that the result lacks a mark for, although no quorum has voted against that mark.
    struct Gap {
        var range: Range<Int>
        /// How many more answers without a mark here would outvote it, or nil if a quorum has marked it.
        var votesToDrop: Int?

        var isMarked: Bool { votesToDrop == nil }
    }

    /// Returns the gaps of a result in ascending order.
    ///
    /// A position that only one answer marks is no gap, because the vote on that answer's part decides it.
    ///
    /// - Parameter answers: The marks of each answer, in submission order.
    /// - Complexity: O(*n* (log *n* + *k*)) for *n* marks in *k* answers.
    static func gaps(in result: [Range<Int>], answers: [[Range<Int>]], agree: Int) -> [Gap] {
        var edges: [(position: Int, layer: Int, step: Int)] = []
        for (layer, marks) in (answers + [result]).enumerated() {
            for mark in marks { edges += [(mark.lowerBound, layer, 1), (mark.upperBound, layer, -1)] }
        }
        edges.sort { $0.position < $1.position }
        var depths = [Int](repeating: 0, count: answers.count + 1)
        var gaps: [Gap] = []
        for (edge, next) in zip(edges, edges.dropFirst()) {
            depths[edge.layer] += edge.step
            guard edge.position < next.position else { continue }
            var (marking, omitting) = (0, 0)
            for depth in depths.dropLast() where max(marking, omitting) < agree {
                if depth > depths[answers.count] { marking += 1 } else { omitting += 1 }
            }
            guard marking > 1, omitting < agree else { continue }
            var gap = Gap(range: edge.position..<next.position, votesToDrop: marking < agree ? agree - omitting : nil)
            if let previous = gaps.last, previous.range.upperBound == edge.position {
                gap.range = gaps.removeLast().range.lowerBound..<next.position
                gap.votesToDrop = gap.votesToDrop.flatMap { own in previous.votesToDrop.map { max($0, own) } }
            }
            gaps.append(gap)
        }
        return gaps
    }

    /// Returns the marks of a set of labels. A set has a single mark, which says that some label applies.
    static func marks(ofLabels labels: some Collection) -> [Range<Int>] { labels.isEmpty ? [] : [0..<1] }
}

extension [MarkVote.Gap] {
    /// Returns the indices of the gaps that overlap a range. The gaps must be in ascending order.
    func indices(overlapping range: Range<Int>) -> Range<Int> {
        var (first, end) = (0, count)
        while first < end {
            let middle = (first + end) / 2
            if self[middle].range.upperBound <= range.lowerBound { first = middle + 1 } else { end = middle }
        }
        return first..<first + self[first...].prefix { $0.range.lowerBound < range.upperBound }.count
    }
}

/// A place that answers have marked, and for which no element has been accepted.
public struct MarkDispute: Sendable {
    /// The elements that compete for the place. Those that cover more of it come first.
    public let rivals: [Int]
    /// See `MarkVote.Gap.votesToDrop`.
    let votesToDrop: Int?

    /// Returns the dispute at each gap.
    ///
    /// - Parameter extents: The positions that each element covers.
    static func all(at gaps: [MarkVote.Gap], extents: @autoclosure () -> [Range<Int>], accepted: [Int]) -> [MarkDispute]
    {
        guard !gaps.isEmpty else { return [] }
        let (extents, accepted) = (extents(), Set(accepted))
        var overlapping = [[Int]](repeating: [], count: gaps.count)
        for (element, extent) in extents.enumerated() {
            for gap in gaps.indices(overlapping: extent) { overlapping[gap].append(element) }
        }
        return zip(gaps, overlapping).map { gap, elements in
            let others = elements.filter { !accepted.contains($0) }
            // If all of them are accepted, the dispute is about their edges.
            let rivals = (others.isEmpty ? elements : others).sorted {
                extents[$0].clamped(to: gap.range).count > extents[$1].clamped(to: gap.range).count
            }
            return MarkDispute(rivals: rivals, votesToDrop: gap.votesToDrop)
        }
    }
}
