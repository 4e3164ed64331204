internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import RowAnalysis

extension CleanPlan {
    /// Says how many altered copies the plan leaves. Cleaning drops those only on request, since they are distinct rows.
    ///
    /// Data that has splits is searched across them, and data that has none within itself.
    func warnings(ofAlteredCopiesIn data: PartitionedData) throws -> [String] {
        guard try data.reasonForNoTwins() == nil, let whole = try data.parts.whole else { return [] }
        // The output split of each row, or -1 if it is dropped.
        var places = data.splits.map { [Int32](repeating: -1, count: $0.rowCount) }
        for (output, sources) in rows.enumerated() {
            for (split, row) in sources { places[split][row] = Int32(output) }
        }
        return try data.splits.count > 1
            ? warnings(acrossSplitsOf: data, whole, places) : warnings(within: data, whole, places[0])
    }

    private func warnings(acrossSplitsOf data: PartitionedData, _ whole: MeasuredData, _ places: [[Int32]]) throws
        -> [String]
    {
        guard let search = try TwinsAcrossSplits(data) else { return [] }
        var count = 0
        for leak in search.splits where leak.twins.contains(where: { !$0.isEqual }) {
            for (rows, twins) in leak.families(in: whole) {
                let twinPlaces = Set(twins.map { places[data.trainingSplit][$0] }).subtracting([-1])
                count += rows.count {
                    places[leak.split][$0] >= 0 && !twinPlaces.isSubset(of: [places[leak.split][$0]])
                }
            }
        }
        let warning =
            "altered copies remain across the splits, for \(Wording.count(count, "held-out row")); to drop them, add \(option: .drop, EditedCopies().id)"
            + ", and \(option: .joinSimilar) for the copies that are too few to be told from chance"
        return (count > 0 ? [warning] : []) + search.gaps.sentences()
    }

    private func warnings(within data: PartitionedData, _ whole: MeasuredData, _ places: [Int32]) throws -> [String] {
        guard let found = try TwinsWithinSplit.all(in: data).first else { return [] }
        let remaining = found.redundantCopies(in: whole).filter { places[$0.row] >= 0 && places[$0.twinRow] >= 0 }
        let crossing = remaining.count { places[$0.row] != places[$0.twinRow] }
        let across = splits.count > 1 ? ", \(Wording.count(crossing)) of them across the splits" : ""
        let warning =
            "altered copies remain, in \(Wording.count(remaining.count, "pair")) of rows\(across); to drop them, add \(option: .drop, EditedDuplicates().id)"
        return (remaining.isEmpty ? [] : [warning]) + [found.gap].compactMap(\.self).sentences()
    }
}
