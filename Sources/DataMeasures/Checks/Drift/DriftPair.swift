internal import DatasetReader

/// A baseline and a split that is expected to have the same distribution.
struct DriftPair: Codable {
    let base: String
    let other: String
    /// The index of the baseline split, or `nil` if the baseline is the reference dataset.
    let baseSplit: Int?
    let otherSplit: Int
    /// The baseline and the other split, as indices into `DatasetOutline.tables`.
    let tables: [Int]

    static var table: FindingTable<DriftPair> {
        [.text("from", heading: "From") { $0.base }, .text("to", heading: "To") { $0.other }]
    }

    var reported: [ReportValue.Member] { Self.table.members(self) }
}

extension MeasurementContext {
    /// Pairs the training split with every other split, and the reference with every split. Empty splits are omitted.
    var driftPairs: [DriftPair] {
        let (splits, tables) = (outline.splits.indices, outline.tables)
        var pairs = splits.filter { $0 != trainingSplit }.map { [trainingSplit, $0] }
        if referenceIsBaseline { pairs += splits.map { [splits.count, $0] } }
        return pairs.filter { $0.allSatisfy { tables[$0].rowCount > 0 } }.map { pair in
            DriftPair(
                base: tables[pair[0]].name, other: tables[pair[1]].name,
                baseSplit: splits.contains(pair[0]) ? pair[0] : nil, otherSplit: pair[1], tables: pair)
        }
    }

    /// Whether there is a reference with the columns of the data. A benchmark with other columns is only searched for.
    var referenceIsBaseline: Bool {
        outline.reference != nil
            && roles.text.map { outline.type(of: $0.column, in: outline.splits.count) != nil } ?? true
    }
}
