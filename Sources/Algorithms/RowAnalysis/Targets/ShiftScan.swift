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
    private static let distantOffsets = [-29, -17, 17, 29]
    private static let neighbours = 10
    /// Rows this close in the file may be alike for other reasons, or share the shift, so they are no neighbours.
    private static let minNeighbourDistance = 7
    private static let maxCandidates = 3000
    private static let minWindow = 32
    private static let maxStretches = 5

    private let positions: [Int]
    /// Standardised fits by offset. The first view assumes that most neighbours are in place, and the second that they
    /// are shifted too.
    private var views: [[Int: [Double]]] = []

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
            for fit in direct { fits.merge(fit) { zip($0, $1).map(+) } }
            views.append(fits)
        }
    }

    /// The shifted stretches among some consecutive rows, strongest first.
    package func stretches(in rows: Range<Int>, offsets: [Int], minZ: Double) -> [Stretch] {
        var found = [Stretch]()
        var remaining = [rows]
        while found.count < Self.maxStretches, let rows = remaining.popLast() {
            let all = views.flatMap { view in offsets.compactMap { strongest(in: rows, offset: $0, view) } }
            guard let best = all.max(by: { $0.z < $1.z }), best.z >= minZ else { continue }
            found.append(best)
            remaining += [rows.lowerBound..<best.rows.lowerBound, best.rows.upperBound + 1..<rows.upperBound]
        }
        return found.sorted { $0.z > $1.z }
    }

    /// Tries windows of 32, 64, … rows, and then finds the edges of the best.
    private func strongest(in rows: Range<Int>, offset: Int, _ view: [Int: [Double]]) -> Stretch? {
        guard rows.count >= Self.minWindow else { return nil }
        let own = view[0]![rows]
        let other = view[offset]![rows]
        func sums(_ values: some Sequence<Double>) -> [Double] { values.reduce(into: [0]) { $0.append($0.last! + $1) } }
        let ownSums = sums(own)
        let otherSums = sums(other)
        let squares = sums(zip(own, other).map { ($1 - $0) * ($1 - $0) })
        var best = (z: 0.0, mean: 0.0, start: 0, size: 0)
        for size in sequence(first: Self.minWindow, next: { $0 < rows.count ? min(2 * $0, rows.count) : nil }) {
            for start in Array(stride(from: 0, to: rows.count - size, by: size / 4)) + [rows.count - size] {
                func total(_ sums: [Double]) -> Double { sums[start + size] - sums[start] }
                let fit = total(otherSums)
                let gain = total(otherSums) - total(ownSums)
                guard gain > fit / 2 else { continue }
                // In a smooth series the gain hardly varies, so its variance counts as at least 1 a row.
                let z = min(gain / max(total(squares), Double(size)).squareRoot(), fit / Double(size).squareRoot())
                if z > best.z { best = (z, fit / Double(size), start, size) }
            }
        }
        guard best.z > 0 else { return nil }
        // Inside the stretch a row adds the mean fit, and outside nothing. The likeliest edges follow from that.
        let middle = best.start + best.size / 2
        func excess(_ edge: Int) -> Double { otherSums[edge] - ownSums[edge] / 2 - best.mean / 4 * Double(edge) }
        let first = (0...middle).min { excess($0) < excess($1) }!
        let end = (middle + 1...rows.count).max { excess($0) < excess($1) }!
        return Stretch(rows: rows.lowerBound + first...rows.lowerBound + end - 1, offset: offset, z: best.z)
    }

    private func moved(_ row: Int, by offset: Int) -> Int? {
        positions.indices.contains(row + offset) && positions[row + offset] == positions[row] + offset
            ? row + offset : nil
    }

    /// Those that compare an input with a target, if they tell anything at some offset.
    private func directFits(_ targets: Targets) -> [[Int: [Double]]] {
        guard case .texts(let words, let lengths) = targets else { return [] }
        let count = positions.count
        var comparer = SampleWords.Comparer(words)
        let ranks = [lengths[..<count], lengths[count...]].map { SampleColumn("", numbers: $0.map(Double.init)).ranks }
        return [
            standardised { row, others in comparer.similarities(of: others.map { $0.map { count + $0 } }, to: [row]) },
            standardised { row, others in others.map { $0.map { -abs(ranks[0][row] - ranks[1][$0]) } } },
        ].filter { $0.values.contains { $0.reduce(0, +) > 0.1 * Double(count) } }
    }

    /// Computes a fit of each row to the targets of others, in standard deviations of chance and at most four.
    private func standardised(_ fit: (_ row: Int, _ others: [Int?]) -> [Double?]) -> [Int: [Double]] {
        // All offsets of a row come together, while its neighbours are in the processor's cache.
        let offsets = [0] + Self.offsets + Self.distantOffsets
        let byRow = positions.indices.map { row in fit(row, offsets.map { moved(row, by: $0) }) }
        func fits(at offset: Int) -> [Double?] {
            let index = offsets.firstIndex(of: offset)!
            return byRow.map { $0[index] }
        }
        let chance = Self.distantOffsets.flatMap { fits(at: $0).compactMap { $0 } }
        let mean = chance.reduce(0, +) / Double(max(1, chance.count))
        let deviation = (chance.reduce(0) { $0 + ($1 - mean) * ($1 - mean) } / Double(max(1, chance.count)))
            .squareRoot()
        let clipped = { (fit: Double) in max(-4, min(4, (fit - mean) / (deviation + 1e-9))) }
        // Clipping moves the mean of a skewed fit.
        let bias = chance.reduce(0) { $0 + clipped($1) } / Double(max(1, chance.count))
        return Dictionary(
            uniqueKeysWithValues: ([0] + Self.offsets).map {
                ($0, fits(at: $0).map { $0.map { clipped($0) - bias } ?? 0 })
            })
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
