internal import QuorumCore
internal import Statistics
internal import TableScans

/// How far a column's values have moved from the bins that a baseline recorded. Missing values do not count.
struct ColumnShift {
    let stabilityIndex: Double
    let p: Double
    /// The change that stands out, in words.
    let largestChange: Message

    /// Nil if the two cannot be compared.
    init?(_ column: DataSnapshot.Column, since recorded: RecordedColumn) {
        guard let bins = recorded.bins, recorded.type == column.type, !column.isIdentifying, !column.isTime else {
            return nil
        }
        switch bins {
        case .categories(let counts, let others):
            self.init(column.tally, categories: counts, others: others, effect: column.designEffect)
        case .numbers(let edges, let counts, let areLengths, let mayTie):
            self.init(
                areLengths ? column.tally.lengths : column.tally.numbers, edges: edges, before: counts, mayTie: mayTie,
                effect: column.designEffect, areLengths: areLengths)
        }
    }

    /// - Parameters:
    ///   - effect: The design effect, by which the rows count less (Rao and Scott).
    ///   - distance: The Kolmogorov–Smirnov statistic, which notices a move in one direction from fewer rows.
    private init?(before: [Int], now: [Int], effect: Double, distance: Double? = nil, change: () -> Message) {
        let totals = (base: before.reduce(0, +), other: now.reduce(0, +))
        guard totals.base > 0, totals.other > 0 else { return nil }
        stabilityIndex = DistributionDistance.stabilityIndex(before, now, totals: totals)
        let test = ChiSquare.independence([before, now])
        let sizes = [totals.base, totals.other].map { max(1, Int(Double($0) / effect)) }
        let pValues = [
            ChiSquare.survival(test.statistic / effect, freedom: test.freedom),
            distance.map { KolmogorovSmirnov.p(statistic: $0, sizes: (sizes[0], sizes[1])) },
        ].compactMap(\.self)
        p = min(1, pValues.min()! * Double(pValues.count))
        largestChange = change()
    }

    private init?(_ tally: ColumnTally, categories: [UInt32: Int], others: Int, effect: Double) {
        let (keys, values) = (categories.keys.sorted(), tally.values)
        let (known, present) = (
            keys.map { values?[$0]?.rows ?? 0 }, tally.kinds.total - tally.kinds.missing
        )
        let (before, now) = (keys.map { categories[$0]! } + [others], known + [present - known.reduce(0, +)])
        self.init(before: before, now: now, effect: effect) {
            guard let values else {
                return Message("it had \(count: keys.count) value\(plural: keys.count), and has hundreds now")
            }
            let (bin, shares) = Self.largestDifference(before, now, totals: (before.reduce(0, +), present))
            let unknown = values.filter { categories[$0.key] == nil }.values.max {
                ($0.rows, $1.text) < ($1.rows, $0.text)
            }
            let rows: Message =
                bin == keys.count
                ? unknown.map { Message("other values, such as '\(subject: $0.text)',") } ?? "other values"
                : values[keys[bin]].map { Message("rows with '\(subject: $0.text)'") }
                    ?? "rows with a value that is gone"
            return Self.change(of: rows, shares)
        }
    }

    /// A bin of the histogram that an edge cuts is divided as in the baseline, so a shift is never overstated.
    private init?(
        _ histogram: Histogram, edges: [Double], before: [Int], mayTie: Bool, effect: Double, areLengths: Bool
    ) {
        let (bins, totals) = (histogram.bins, (before: before.reduce(0, +), now: histogram.total))
        let below = before.dropLast().reduce(into: [Int]()) { $0.append(($0.last ?? 0) + $1) }
        let belowNow = zip(edges, below).map { edge, below in
            let least = bins.reduce(0) { $0 + ($1.range.upperBound < edge ? $1.count : 0) }
            let most = bins.reduce(0) { $0 + ($1.range.lowerBound < (mayTie ? edge.nextUp : edge) ? $1.count : 0) }
            return min(
                max(Int((Double(below) / Double(max(1, totals.before)) * Double(totals.now)).rounded()), least), most)
        }
        let distance = zip(below, belowNow).map {
            abs(Double($0) / Double(max(1, totals.before)) - Double($1) / Double(max(1, totals.now)))
        }.max()
        self.init(
            before: before, now: RecordedColumn.differences(belowNow + [totals.now]), effect: effect, distance: distance
        ) {
            let (index, shares) = Self.largestDifference(below, belowNow, totals: totals)
            let edge = Float(edges[index])
            return Self.change(of: areLengths ? "texts shorter than \(edge)" : "values below \(edge)", shares)
        }
    }

    private static func change(of rows: Message, _ shares: (before: Double, now: Double)) -> Message {
        "\(rows) were \(percent: shares.before), and are \(percent: shares.now) now"
    }

    private static func largestDifference(_ before: [Int], _ now: [Int], totals: (before: Int, now: Int))
        -> (index: Int, shares: (before: Double, now: Double))
    {
        let shares = zip(before, now).map { (Double($0) / Double(totals.before), Double($1) / Double(totals.now)) }
        let index = shares.indices.max { abs(shares[$0].1 - shares[$0].0) < abs(shares[$1].1 - shares[$1].0) }!
        return (index, shares[index])
    }
}
