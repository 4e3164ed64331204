internal import DatasetReader

/// The groups of duplicates within one split, under one way of comparing rows.
struct DuplicateCounts<Variant: RawRepresentable<String>> {
    let split: Int
    let variant: Variant
    var groups = 0
    /// The number of rows in all groups.
    var rows = 0
    /// The number of groups with more than one label.
    var conflicting = 0

    /// The number of rows that deduplication would remove.
    var surplus: Int { rows - groups }

    /// The surplus as a fraction of the split's rows.
    func share(_ data: some MeasurementContext) -> Double {
        Double(surplus) / Double(max(1, data.outline.splits[split].rowCount))
    }

    static func table(_ data: some MeasurementContext) -> FindingTable<Self> {
        let splits = data.outline.splits
        return [
            .text("split", heading: "Split") { splits[$0.split].name },
            .text("variant", heading: "Comparison") { $0.variant.rawValue },
            .count("groups", heading: "Groups") { $0.groups },
            .count("rows", heading: "Rows") { $0.rows },
            .count("surplus_rows", heading: "Redundant rows") { $0.surplus },
            .count("conflicting_groups", heading: "Groups with conflicting labels") { $0.conflicting },
            .proportion("surplus_interval", heading: "Duplicate rate") {
                ($0.surplus, of: splits[$0.split].rowCount)
            },
        ]
    }
}
