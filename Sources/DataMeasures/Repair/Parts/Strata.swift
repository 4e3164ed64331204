internal import DatasetReader
internal import MapReduce

/// The labels that may have a stratum of their own when a single split is divided in parts.
struct Strata {
    /// Every task loads all of them.
    private static let maxCount = 100_000

    let isContinuous: Bool
    private let column: String?
    private let indices: [[UInt8]: Int32]

    /// The number of strata, with the one for all other rows.
    var count: Int { indices.count + 1 }

    init(_ data: PartitionedData) throws {
        column = data.labelColumn
        guard let column else {
            (isContinuous, indices) = (false, [:])
            return
        }
        let values = data.valueCounts(column)
        let frequent = values.reduce("clean.frequent_labels") {
            $0.counts[0].count { $0 >= Stratification.minStratumSize }
        }
        let kind = try data.labelKind()!
        isContinuous = kind.isContinuous
        let count = isContinuous ? try frequent.get() : kind.count
        guard count <= Self.maxCount else {
            throw DatasetError(
                "too_large", "--label",
                "'\(column)' has \(Wording.count(count)) labels to stratify by, and the limit in parts is "
                    + "\(Wording.count(Self.maxCount)); choose a coarser label, or pass data that is already split")
        }
        let minRows = isContinuous ? Stratification.minStratumSize : 1
        let labels = try values.reduce("clean.strata") { values in
            var labels: Set<[UInt8]> = []
            values.forEachValue { code, bytes in if values.counts[0][code] >= minRows { labels.insert(Array(bytes)) } }
            return labels
        }.get()
        indices = Dictionary(uniqueKeysWithValues: zip(labels.sorted { $0.lexicographicallyPrecedes($1) }, 1...))
    }

    /// The stratum of each row, or nil if there are no labels.
    func codes(in part: MeasuredData) -> [Int32]? {
        guard let column else { return nil }
        let labels = part.valueCodes(column)
        var strata = [Int32](repeating: 0, count: labels.count)
        labels.forEachValue { code, bytes in strata[code] = indices[Array(bytes)] ?? 0 }
        return labels.codes[0].map { $0 < 0 ? 0 : strata[Int($0)] }
    }
}
