internal import DatasetReader
internal import SemanticSimilarity

/// The rows that `leakage.semantic` and `leakage.pictures` pair up, for cleaning.
struct Resemblances {
    /// What could not be compared.
    private(set) var warnings: [String] = []
    private let data: MeasuredData
    private let numbers: RowNumbers
    private var alike: Set<[Int]> = []
    private var likeReference: Set<Int> = []

    init(_ data: MeasuredData) {
        (self.data, numbers) = (data, RowNumbers(data.input))
        for family in data.similarPictures?.families ?? [] {
            alike.insert(family.map { numbers.number(split: $0.split, row: $0.row) })
        }
        let hasPictures = !data.outline.pictureParts.isEmpty
        if hasPictures, data.similarPictures == nil {
            warnings.append("cleaning did not look for similar images: " + data.reasonForNoSimilarPictures)
        }
        for gap in data.similarPictures?.gaps ?? [] {
            warnings.append("cleaning did not look for \(gap.phrase); see stats.pictures")
        }
        var obstacle = Rewordings.outcomeIfSkipped(data)?.skipReason
        if obstacle == nil, !add(data.rewordings(within: SemanticOverlap.maxBytes), splitCount: data.splits.count) {
            obstacle = Rewordings.reasonForTooFew
        }
        if let obstacle, !hasPictures { warnings.append("cleaning did not look for paraphrases: " + obstacle) }
    }

    /// The sets of rows that belong in one split.
    var sets: [[(split: Int, row: Int)]] {
        alike.sorted { $0.lexicographicallyPrecedes($1) }.map { $0.map(numbers.place) }
    }

    var rewordingsOfReference: [(split: Int, row: Int)] { likeReference.map(numbers.place) }

    /// Adds the rewordings that measuring the cleaned data would find, and returns whether any is new.
    mutating func addLeaks(of plan: CleanPlan) -> Bool {
        guard Rewordings.outcomeIfSkipped(data) == nil else { return false }
        let known = alike.count + likeReference.count
        let splits = plan.rows.map { $0.map { numbers.number(split: $0.split, row: $0.row) } }
        _ = add(Rewordings(data, splits: splits), splitCount: splits.count)
        return alike.count + likeReference.count > known
    }

    /// - Returns: Whether there were enough texts to compare.
    private mutating func add(_ rewordings: Rewordings, splitCount: Int) -> Bool {
        var hasCompared = false
        for split in 0..<splitCount {
            // A single split is compared with itself, because it may be divided.
            let others = (0..<splitCount).filter {
                splitCount == 1 || $0 != split && data.keepsSharedRows($0, over: split)
            }
            for other in others + (data.input.reference == nil ? [] : [splitCount]) {
                guard let pairs = rewordings.numberedPairs(of: split, in: other) else { continue }
                hasCompared = true
                if other == splitCount {
                    likeReference.formUnion(pairs.flatMap(\.rows))
                } else {
                    alike.formUnion(pairs.map { ($0.rows + $0.twins).sorted() })
                }
            }
        }
        return hasCompared
    }
}
