/// Finds stretches of rows whose inputs fit the targets of a nearby row better than their own.
///
/// Similar inputs have similar targets, whether those are classes, numbers or texts. So a row's *fit* at an offset is
/// the similarity of the target that many rows further down to the targets of the row's nearest neighbours. For two
/// texts, their shared words and the closeness of their lengths add to it. Distant offsets show how large it gets by
/// chance.
package struct ShiftScan {
    package enum Targets {
        /// Classes or numbers.
        case labels(SampleColumn)
        /// `words` has the inputs of all rows, and then their targets. The lengths are in the same order.
        case texts(SampleWords, lengths: [Int])
    }

    package struct Stretch: Sendable {
        /// The rows of the inputs.
        package let rows: ClosedRange<Int>
        /// How many rows further down their targets are.
        package let offset: Int
        package let z: Double
    }

    package static let offsets = [-3, -2, -1, 1, 2, 3]
    /// The most stretches that are named in one split.
    package static let maxStretches = 5
    /// With a lower `strength`, not even thousands of shifted rows stand out.
    package static let minStrength = 0.1
    private static let neighbours = 10
    /// Rows this close in the file may be alike for other reasons, or share the shift, so they are no neighbours.
    private static let minNeighbourDistance = 7
    private static let maxCandidates = 3000

    private let positions: [Int]
    /// Standardised fits by offset. The first view assumes that most neighbours are in place, and the second that they
    /// are shifted too.
    private var views: [ShiftFits] = []

    /// - Parameter positions: The place of each row, ascending. Adjacent rows of a file differ by one.
    package init(inputs: RowSpace, targets: Targets, positions: [Int], threads: Int) {
        self.positions = positions
        let rows = Array(positions.indices)
        let count = min(rows.count, Self.maxCandidates, inputs.maxCandidates(queries: rows.count))
        let candidates = (0..<count).map { $0 * rows.count / count }
        let near = zip(
            rows, inputs.neighbours(of: rows, among: candidates, count: Self.neighbours + 2, threads: threads)
        )
        .map { row, near -> ArraySlice<Int> in
            near.map(\.row).filter { abs(positions[$0] - positions[row]) >= Self.minNeighbourDistance }
                .prefix(Self.neighbours)
        }
        var similarity = TargetSimilarity(targets, rows: rows.count)
        let direct = directFits(targets)
        var shifted: [Int] = []
        for areNeighboursShifted in [false, true] {
            var fits = standardised { row, others in
                guard areNeighboursShifted else { return similarity.sums(others, near[row]) }
                return others.map { other in
                    guard let other else { return nil }
                    shifted.removeAll(keepingCapacity: true)
                    for neighbour in near[row] {
                        if let moved = moved(neighbour, by: other - row) { shifted.append(moved) }
                    }
                    return similarity.sum(other, shifted)
                }
            }
            for fit in direct { fits.add(fit) }
            views.append(fits)
        }
    }

    /// How well the inputs tell their own targets from those of nearby rows, in standard deviations for each row.
    package var strength: Double { views.map(\.strength).max()! }

    /// The shifted stretches among some consecutive rows, strongest first.
    package func stretches(in rows: Range<Int>, offsets: [Int], minZ: Double) -> [Stretch] {
        ShiftFits.stretches(of: views, in: rows, offsets: offsets, minZ: minZ)
    }

    private func moved(_ row: Int, by offset: Int) -> Int? {
        positions.indices.contains(row + offset) && positions[row + offset] == positions[row] + offset
            ? row + offset : nil
    }

    /// Those that compare an input with a target, if they tell anything at some offset.
    private func directFits(_ targets: Targets) -> [ShiftFits] {
        guard case .texts(let words, let lengths) = targets else { return [] }
        let count = positions.count
        var comparer = SampleWords.Comparer(words)
        let ranks = [lengths[..<count], lengths[count...]].map { SampleColumn("", numbers: $0.map(Double.init)).ranks }
        return [
            standardised { row, others in comparer.similarities(of: others.map { $0.map { count + $0 } }, to: [row]) },
            standardised { row, others in others.map { $0.map { -abs(ranks[0][row] - ranks[1][$0]) } } },
        ].filter(\.isTelling)
    }

    /// - Parameter fit: Returns the fit of a row to the targets of some others.
    private func standardised(_ fit: (_ row: Int, _ others: [Int?]) -> [Double?]) -> ShiftFits {
        // All offsets of a row come together, while its neighbours are in the processor's cache.
        let byRow = positions.indices.map { row in fit(row, ShiftFits.measuredOffsets.map { moved(row, by: $0) }) }
        return ShiftFits(
            standardising: ShiftFits.measuredOffsets.indices.map { index in byRow.map { $0[index] ?? .nan } })
    }
}

/// The dot products of targets: of centred one-hot vectors, centred ranks, or TF-IDF vectors.
private struct TargetSimilarity {
    private enum Kind {
        case classes([Int], shares: [Double], chance: Double)
        case ranks([Double])
        case texts
    }

    private let kind: Kind
    private var comparer: SampleWords.Comparer?
    private let rows: Int

    init(_ targets: ShiftScan.Targets, rows: Int) {
        self.rows = rows
        switch targets {
        case .texts(let words, _):
            kind = .texts
            comparer = SampleWords.Comparer(words)
        case .labels(let label) where label.numbers != nil: kind = .ranks(label.ranks.map { $0.isNaN ? 0 : $0 - 0.5 })
        case .labels(let label):
            let total = Double(label.counts.reduce(0, +))
            let shares = label.counts.map { Double($0) / total }
            kind = .classes(label.codes, shares: shares, chance: shares.reduce(0) { $0 + $1 * $1 })
        }
    }

    mutating func sums(_ targets: [Int?], _ others: ArraySlice<Int>) -> [Double?] {
        guard case .texts = kind else { return targets.map { $0.map { sum($0, others) } } }
        let first = rows
        return comparer!.similarities(of: targets.map { $0.map { first + $0 } }, to: others.map { first + $0 })
    }

    mutating func sum(_ row: Int, _ others: some Sequence<Int>) -> Double {
        switch kind {
        case .texts: return comparer!.similarity(of: rows + row, to: others.lazy.map { [rows] in rows + $0 })
        case .ranks(let ranks): return others.reduce(0) { $0 + ranks[row] * ranks[$1] }
        case .classes(let codes, let shares, let chance):
            return others.reduce(0) { sum, other in
                let a = codes[row]
                let b = codes[other]
                return a < 0 || b < 0 ? sum : sum + (a == b ? 1 : 0) - shares[a] - shares[b] + chance
            }
        }
    }
}
