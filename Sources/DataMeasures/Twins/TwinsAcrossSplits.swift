internal import DatasetReader
internal import MapReduce
internal import RowAnalysis

/// The result of searching all held-out splits for their twins in training.
struct TwinsAcrossSplits {
    static let limit = TwinPlan.limit(for: "leakage.neighbours")
    static let minHeldOutRows = 10

    /// For each held-out split that is large enough, the worse result of its texts and its columns.
    let splits: [LeakedTwins]
    let gaps: [SearchGap]

    /// Returns nil if there is nothing to compare, or the splits are too small.
    init?(_ data: PartitionedData) throws {
        let training = data.trainingSplit
        let heldOut = data.splits.indices.filter { $0 != training && data.splits[$0].rowCount >= Self.minHeldOutRows }
        guard data.splits[training].rowCount >= TwinSpace.minRows, !heldOut.isEmpty else { return nil }
        let searches = try data.twinSpaces(scope: nil).enumerated().mapTogether { index, space in
            let plan = TwinPlan("twins.leaks.\(index)", for: heldOut, in: training, space, limit: Self.limit, data)
            let groups = try plan.run()
            // The columns beside a text often describe its source, which many different texts have.
            // A table that is split by time has the same things on both sides on purpose.
            let isSplitByTime = !space.columnNames.isEmpty && data.roles.time?.choice == .given
            let trustsLoneTwins = index == 0 && !data.schema.hasBackground && !isSplitByTime
            let splits = zip(heldOut, groups).map { split, rows in
                LeakedTwins(
                    split: split, rows, controls: groups.last!, foundBy: plan, trustsLoneTwins: trustsLoneTwins,
                    in: data)
            }
            return (splits: splits, gap: plan.gap("edited copies across splits", after: groups))
        }
        guard !searches.isEmpty else { return nil }
        splits = heldOut.indices.map { index in
            searches.map { $0.splits[index] }.max { ($0.verdict, $0.leakedCount) < ($1.verdict, $1.leakedCount) }!
        }
        gaps = searches.compactMap(\.gap)
    }
}
