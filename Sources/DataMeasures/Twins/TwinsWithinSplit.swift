internal import DatasetReader
internal import MapReduce
internal import RowAnalysis
internal import TableIO
internal import TextSimilarity

/// The rows of one split that are altered copies of each other. Equal rows are left to `duplicates.exact`.
///
/// There are no controls within a split, so a twin counts only if it stands out from the row's other neighbours.
struct TwinsWithinSplit {
    static let limit = TwinPlan.limit(for: "duplicates.neighbours")
    /// Texts that are less similar by this much are listed too.
    private static let listingMargin = 0.05
    private static let minTargetSimilarity = 0.5

    let space: TwinSpace
    let split: Int
    let searchedCount: Int
    let uncoveredCount: Int
    /// The rows with a twin that stands alone.
    let twins: [Twin]
    /// The twins that chance does not explain, the closest first, and each pair only once.
    let copies: [Twin]
    let gap: SearchGap?

    init(_ split: Int, _ space: TwinSpace, _ data: PartitionedData) throws {
        var space = space
        space.encoder = space.encoder.forDuplicates
        let plan = TwinPlan("twins.duplicates.\(split)", for: [split], in: split, space, limit: Self.limit, data)
        let groups = try plan.run()
        let rows = groups[0]
        let minSimilarity = Self.minSimilarity(data.schema)
        let telling = space.levels.unexplained(in: rows, minSimilarity: minSimilarity).telling
        (self.space, self.split, searchedCount, uncoveredCount) = (space, split, rows.count, rows.uncoveredCount)
        twins = rows.twins(at: telling + space.levels.lone(minSimilarity: minSimilarity - Self.listingMargin))
        copies = rows.twins(at: telling).distinctPairs().sortedForReport()
        gap = plan.gap("edited duplicates within \(data.splits[split].name)", after: groups)
    }

    /// Searches each split that is large enough. Returns none if there is nothing to compare.
    static func all(in data: PartitionedData) throws -> [TwinsWithinSplit] {
        let splits = data.splits.indices.filter { data.splits[$0].rowCount >= TwinSpace.minRows }
        guard !splits.isEmpty, let space = try data.twinSpaces(scope: data.duplicateScope).first else { return [] }
        return try splits.mapTogether { try TwinsWithinSplit($0, space, data) }
    }

    /// Returns the copies that teach nothing new: they have their twin's label, and a target that resembles their twin's.
    func redundantCopies(in whole: MeasuredData) -> [Twin] {
        let labels = whole.labelCodes?.codes[split]
        let targets =
            whole.schema.hasParts ? whole.schema.target.map { PackedTexts(whole.splits[split].table[$0.column]!) } : []
        return copies.filter { twin in
            labels?[twin.row] == labels?[twin.twinRow]
                && targets.allSatisfy { $0.similarity(twin.row, twin.twinRow) >= Self.minTargetSimilarity }
        }
    }

    /// Different examples may share a whole part, such as a premise, which alone makes half of their text.
    private static func minSimilarity(_ schema: ExampleSchema) -> Double {
        let mayShareInput = schema.hasParts && (schema.joinedInput.count > 1 || schema.isInputBackground)
        return mayShareInput ? 0.75 : TwinLevels.minTellingSimilarity
    }
}
