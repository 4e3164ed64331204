internal import DatasetReader
internal import RowAnalysis

/// The result of searching all held-out splits for their twins in training.
struct TwinsAcrossSplits {
    static let limit = TwinPlan.limit(for: "leakage.neighbours")
    static let minHeldOutRows = 30

    let space: TwinSpace
    let splits: [LeakedTwins]
    let gap: SearchGap?
    private let plan: TwinPlan

    /// Returns nil if there is nothing to compare, or the splits are too small.
    init?(_ data: PartitionedData) throws {
        let training = data.trainingSplit
        let heldOut = data.splits.indices.filter { $0 != training && data.splits[$0].rowCount >= Self.minHeldOutRows }
        guard data.splits[training].rowCount >= TwinSpace.minRows, !heldOut.isEmpty,
            let space = try data.twinSpace(scope: nil)
        else { return nil }
        self.space = space
        plan = TwinPlan("twins.leaks", for: heldOut, in: training, space, limit: Self.limit, data)
        let groups = try plan.run()
        gap = plan.gap("edited copies across splits", after: groups)
        splits = zip(heldOut, groups).map { split, rows in
            LeakedTwins(
                split: split, rows, controls: groups.last!, levels: space.levels,
                trustsLoneTwins: !data.schema.hasBackground, in: data)
        }
    }

    /// Returns each set of equal leaked rows of a split, with all of its twins in training.
    func families(of leak: LeakedTwins, in whole: MeasuredData) -> [(rows: [Int], twins: [Int])] {
        plan.families(of: leak.twins.sorted { $0.row < $1.row }, in: leak.split, whole)
    }
}
