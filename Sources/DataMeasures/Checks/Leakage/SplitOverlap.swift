internal import DatasetReader

/// How many rows of one split have a duplicate in another, under one way of comparing rows.
struct SplitOverlap<Variant: RawRepresentable<String> & Sendable>: Sendable {
    let from: Int
    let other: Int
    let variant: Variant
    let rows: Int
    /// The number of distinct rows among `rows`.
    let distinct: Int
    /// The number of `rows` whose label differs from that of all their duplicates. Missing labels are ignored.
    let conflicting: Int

    init(_ pair: (from: Int, other: Int), _ variant: Variant, _ count: MatchCount, conflicting: Int = 0) {
        (from, other, self.variant) = (pair.from, pair.other, variant)
        (rows, distinct, self.conflicting) = (count.rows, count.distinct, conflicting)
    }

    /// The overlap as a fraction of the rows in `from`.
    func share(_ data: some MeasurementContext) -> Double {
        Double(rows) / Double(max(1, data.outline.splits[from].rowCount))
    }

    static func table(_ data: some MeasurementContext) -> FindingTable<Self> {
        let splits = data.outline.splits
        return [
            .text("from", heading: "Split") { splits[$0.from].name },
            .text("in", heading: "Also in") { splits[$0.other].name },
            .text("variant", heading: "Comparison") { $0.variant.rawValue },
            .count("rows", heading: "Rows") { $0.rows },
            .count("distinct", heading: "Distinct") { $0.distinct },
            .count("conflicting_labels", heading: "Conflicting labels") { $0.conflicting },
            .proportion("rows_interval", heading: "Overlap") { ($0.rows, of: splits[$0.from].rowCount) },
        ]
    }
}
