internal import Statistics

extension SampleColumn {
    private static let minGroups = 20

    /// The share of the label's variance that lies between this column's values, if they could be the codes of people
    /// or things; otherwise nil.
    ///
    /// Such codes are many, each has a few rows, and their order means nothing. Hours and sizes are no codes, because
    /// neighbouring values have similar labels.
    package func varianceExplained(ofLabel label: SampleColumn, rows: [Int]) -> Double? {
        let sizes = counts(in: rows)
        let (groups, filled) = (sizes.indices.filter { sizes[$0] > 0 }, rows.filter { codes[$0] >= 0 })
        guard isDiscrete, groups.count >= Self.minGroups, 2 * groups.count <= filled.count,
            5 * sizes.max()! <= filled.count
        else { return nil }
        let commonest = label.counts.indices.max { label.counts[$0] < label.counts[$1] }
        let labels = label.numbers == nil ? label.codes.map { $0 == commonest ? 1.0 : 0 } : label.ranks
        var means = [Double](repeating: 0, count: sizes.count)
        for row in filled { means[codes[row]] += labels[row] / Double(sizes[codes[row]]) }
        let mean = filled.reduce(0) { $0 + labels[$1] } / Double(filled.count)
        func variance(around centre: (Int) -> Double, freedom: Int) -> Double {
            filled.reduce(1e-12) { $0 + (labels[$1] - centre($1)) * (labels[$1] - centre($1)) } / Double(freedom)
        }
        let inOrder = groups.map { means[$0] }
        let smoothness = Correlation.pearson(Array(inOrder.dropLast()), Array(inOrder.dropFirst()))?.r ?? 0
        guard numbers == nil || smoothness < 0.4 else { return nil }
        return 1 - variance(around: { means[codes[$0]] }, freedom: filled.count - groups.count)
            / variance(around: { _ in mean }, freedom: filled.count - 1)
    }
}
