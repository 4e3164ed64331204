internal import Statistics

/// A value whose share of the sample differs from its share of the other rows by far more than chance explains.
struct SampleImbalance {
    let value: String
    let drawnShare: Double
    let otherShare: Double

    private static let minDifference = 0.1
    private static let significance = 0.001

    /// Finds the value with the largest difference. Fails if the sample could well be random.
    ///
    /// - Parameters:
    ///   - values: Each row's value. Rows without one do not count.
    ///   - groupSize: The typical number of rows that were drawn together. They count as one draw.
    init?(values: [String?], isDrawn: [Bool], groupSize: Double) {
        var counts: [String: (drawn: Int, other: Int)] = [:]
        for case (let value?, let isDrawn) in zip(values, isDrawn) {
            if isDrawn { counts[value, default: (0, 0)].drawn += 1 } else { counts[value, default: (0, 0)].other += 1 }
        }
        let drawn = counts.values.reduce(0) { $0 + $1.drawn }
        let other = counts.values.reduce(0) { $0 + $1.other }
        guard drawn > 0, other > 0 else { return nil }
        var largest: (value: String, drawn: Double, other: Double)?
        for (value, count) in counts.sorted(by: { $0.key < $1.key }) {
            let shares = (drawn: Double(count.drawn) / Double(drawn), other: Double(count.other) / Double(other))
            let threshold = largest.map { abs($0.drawn - $0.other) + 1e-9 } ?? Self.minDifference
            guard abs(shares.drawn - shares.other) >= threshold else { continue }
            let table = [[count.drawn, drawn - count.drawn], [count.other, other - count.other]]
            let p = ChiSquare.survival(ChiSquare.likelihoodRatio(table).statistic / groupSize, freedom: 1)
            if p * Double(counts.count) < Self.significance { largest = (value, shares.drawn, shares.other) }
        }
        guard let largest else { return nil }
        (value, drawnShare, otherShare) = largest
    }
}
