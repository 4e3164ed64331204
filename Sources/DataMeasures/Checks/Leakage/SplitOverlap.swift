internal import DatasetReader
internal import TableIO

/// The rows of one split that have a duplicate in another, under one way of comparing rows.
struct SplitOverlap<Variant: RawRepresentable<String> & Sendable>: Sendable {
    let from: Int
    let other: Int
    let variant: Variant
    /// The row indices in `from`, in ascending order.
    private(set) var rows: [Int] = []
    /// The number of distinct rows in `rows`.
    private(set) var distinct = 0
    /// The number of `rows` whose label differs from that of all their duplicates. Missing labels are ignored.
    private(set) var conflicting = 0

    /// Compares every split with every other split.
    ///
    /// - Parameters:
    ///   - label: The column to check for conflicts, if any.
    ///   - groups: Returns each row's duplicate group for a variant, by split. Rows with a negative group are ignored.
    static func all(
        of data: MeasuredData, _ variants: [Variant], label: String?, groups: (Variant) -> [[Int32]]
    ) -> [SplitOverlap] {
        variants.flatMap { variant in
            let groups = groups(variant)
            return data.splitPairs.map { from, other in
                SplitOverlap(data, variant, groups[from], groups[other], from: from, other: other, label: label)
            }
        }
    }

    init(from: Int, other: Int, variant: Variant, rows: [Int], distinct: Int) {
        self.from = from
        self.other = other
        self.variant = variant
        self.rows = rows
        self.distinct = distinct
    }

    private init(
        _ data: MeasuredData, _ variant: Variant, _ fromGroups: [Int32], _ otherGroups: [Int32], from: Int, other: Int,
        label: String?
    ) {
        self.from = from
        self.other = other
        self.variant = variant
        let inOther = Set(otherGroups.lazy.filter { $0 >= 0 })
        rows = fromGroups.indices.filter { inOther.contains(fromGroups[$0]) }
        distinct = Set(rows.lazy.map { fromGroups[$0] }).count
        guard !rows.isEmpty, let label else { return }
        let labels = data.valueCodes(label).codes
        let labeled = otherGroups.indices.lazy.filter { labels[other][$0] >= 0 }
        let known = Set(labeled.map { CodePair.pack(otherGroups[$0], labels[other][$0]) })
        let groups = Set(labeled.map { otherGroups[$0] })
        conflicting = rows.count { row in
            labels[from][row] >= 0 && groups.contains(fromGroups[row])
                && !known.contains(CodePair.pack(fromGroups[row], labels[from][row]))
        }
    }

    /// Counts the rows that have a duplicate with the same value in `column`, which must exist in both splits.
    ///
    /// - Parameter groups: The groups that this overlap was computed from.
    func count(withSame column: String, _ groups: [[Int32]], _ data: MeasuredData) -> Int {
        let codes = data.valueCodes(column).codes
        let fromGroups = Set(rows.lazy.map { groups[from][$0] })
        let inOther = groups[other].indices.lazy.filter {
            fromGroups.contains(groups[other][$0]) && codes[other][$0] >= 0
        }
        let known = Set(inOther.map { CodePair.pack(groups[other][$0], codes[other][$0]) })
        return rows.count { known.contains(CodePair.pack(groups[from][$0], codes[from][$0])) }
    }

    /// The overlap as a fraction of the rows in `from`.
    func share(_ data: MeasuredData) -> Double { Double(rows.count) / Double(max(1, data.splits[from].rowCount)) }

    static func table(_ data: MeasuredData) -> FindingTable<Self> {
        [
            .text("from", heading: "Split") { data.splits[$0.from].name },
            .text("in", heading: "Also in") { data.splits[$0.other].name },
            .text("variant", heading: "Comparison") { $0.variant.rawValue },
            .count("rows", heading: "Rows") { $0.rows.count },
            .count("distinct", heading: "Distinct") { $0.distinct },
            .count("conflicting_labels", heading: "Conflicting labels") { $0.conflicting },
            .proportion("rows_interval", heading: "Overlap") { ($0.rows.count, of: data.splits[$0.from].rowCount) },
        ]
    }
}
