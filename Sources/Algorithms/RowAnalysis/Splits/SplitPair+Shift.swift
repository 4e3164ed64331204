internal import QuorumCore
internal import Statistics

/// Whether a column differs between two splits by more than their kind explains.
extension SplitPair {
    private static let quantiles = 10
    private static let permutations = 200
    private static let periods = 12

    /// The p-value of the difference if whole groups were dealt out at random.
    ///
    /// Pearson's statistic is compared with a chi-square distribution that has the mean and variance of its values
    /// under random deals (Satterthwaite 1946), which resolves smaller p-values than counting those would.
    package func pValue(of column: SampleColumn, amongGroups group: SampleColumn) -> Double {
        let bins = column.bins(quantiles: Self.quantiles)
        let rows = (Array(training) + other).filter { group.codes[$0] >= 0 }
        let (trained, heldOut) = (group.counts(in: training), group.counts(in: other))
        let groups = trained.indices.filter { trained[$0] + heldOut[$0] > 0 }
        var sides = groups.map { heldOut[$0] * training.count > trained[$0] * other.count }
        func statistic() -> Double {
            var isOther = [Bool](repeating: false, count: trained.count)
            for (group, side) in zip(groups, sides) { isOther[group] = side }
            var table = [[Int]](repeating: Array(repeating: 0, count: bins.count), count: 2)
            for row in rows { table[isOther[group.codes[row]] ? 1 : 0][bins.codes[row]] += 1 }
            return ChiSquare.independence(table).statistic
        }
        let observed = statistic()
        var random = SplitMix64(seed: 0)
        let dealt = (0..<Self.permutations).map { _ in
            sides.shuffle(using: &random)
            return statistic()
        }
        guard observed > dealt.sorted()[Self.permutations * 19 / 20] * (1 + 1e-9) else {
            return Double(dealt.count { $0 * (1 + 1e-9) >= observed }) / Double(Self.permutations)
        }
        let mean = dealt.reduce(1e-12, +) / Double(dealt.count)
        let variance = dealt.reduce(1e-12) { $0 + ($1 - mean) * ($1 - mean) } / Double(dealt.count)
        let freedom = max(1, min(1e4, (2 * mean * mean / variance).rounded(.down)))
        return ChiSquare.survival(observed * freedom / mean, freedom: Int(freedom))
    }

    /// Whether the other split differs from training by little more than training's own periods differ from the rest.
    package func isUsualOverTime(_ column: SampleColumn, time: SampleColumn) -> Bool {
        let bins = column.bins(quantiles: Self.quantiles)
        func histogram(_ rows: some Sequence<Int>) -> [Int] {
            rows.reduce(into: Array(repeating: 0, count: bins.count)) { $0[bins.codes[$1]] += 1 }
        }
        func distance(_ a: [Int], _ b: [Int]) -> Double {
            let totals = [a, b].map { Double(max(1, $0.reduce(0, +))) }
            return zip(a, b).reduce(0) { $0 + abs(Double($1.0) / totals[0] - Double($1.1) / totals[1]) } / 2
        }
        let (ordered, all) = (inOrder(training, of: time), histogram(training))
        // The periods are as long as the other split and overlap, so that one of them matches its season.
        let length = min(max(ordered.count * other.count / training.count, ordered.count / 10), ordered.count / 3)
        let usual = (0...Self.periods).map { period in
            let own = histogram(ordered.dropFirst((ordered.count - length) * period / Self.periods).prefix(length))
            return distance(own, zip(all, own).map(-))
        }
        return distance(histogram(other), all) <= 1.5 * usual.max()!
    }

    func inOrder(_ rows: Range<Int>, of time: SampleColumn) -> [Int] {
        rows.filter { time.codes[$0] >= 0 }.sorted { (time.codes[$0], $0) < (time.codes[$1], $1) }
    }
}
