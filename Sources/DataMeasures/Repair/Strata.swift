internal import DatasetReader
internal import MapReduce
internal import QuorumCore

/// Numbers the labels that may have a stratum of their own, from 1 and in byte order. All other rows are in stratum 0.
struct Strata {
    /// Every task of a distributed job loads all labels.
    private static let maxCount = 100_000

    let isContinuous: Bool
    /// The number of strata, with stratum 0.
    let count: Int
    /// Returns the stratum of each row of a part, or nil if there are no labels.
    let codes: (MeasuredData) -> [Int32]?

    /// - Parameter column: The labels of the only split, or nil for a single stratum.
    init(_ data: PartitionedData, column: String?) throws {
        guard let column else {
            (isContinuous, count, codes) = (false, 1, { _ in nil })
            return
        }
        if let labels = try data.parts.whole?.labelCodes?.ordered() {
            count = labels.count + 1
            codes = { _ in labels.codes[0].map { $0 + 1 } }
        } else {
            let numbers = try Self.numbers(ofLabelsIn: column, data)
            count = numbers.count + 1
            codes = { Self.codes(of: $0.valueCodes(column), numbers) }
        }
        isContinuous = try data.labelIsContinuous()
    }

    private static func numbers(ofLabelsIn column: String, _ data: PartitionedData) throws -> [[UInt8]: Int32] {
        let values = data.valueCounts(column)
        let frequent = values.reduce("clean.frequent_labels") {
            $0.counts[0].count { $0 >= Stratification.minStratumSize }
        }
        let kind = try data.labelKind()!
        let count = kind.isContinuous ? try frequent.get() : kind.count
        guard count <= Self.maxCount else {
            throw DatasetError(
                "too_large", "\(option: .label)",
                "'\(column)' has \(Wording.count(count)) labels to stratify by, and the limit in parts is "
                    + "\(Wording.count(Self.maxCount)); choose a coarser label, or pass data that is already split")
        }
        let minRows = kind.isContinuous ? Stratification.minStratumSize : 1
        let labels = try values.reduce("clean.strata") { values in
            var labels: Set<[UInt8]> = []
            values.forEachValue { code, bytes in if values.counts[0][code] >= minRows { labels.insert(Array(bytes)) } }
            return labels
        }.get()
        return Dictionary(uniqueKeysWithValues: zip(labels.sorted { $0.lexicographicallyPrecedes($1) }, 1...))
    }

    private static func codes(of labels: ValueCodes, _ numbers: [[UInt8]: Int32]) -> [Int32] {
        var strata = [Int32](repeating: 0, count: labels.count)
        labels.forEachValue { code, bytes in strata[code] = numbers[Array(bytes)] ?? 0 }
        return labels.codes[0].map { $0 < 0 ? 0 : strata[Int($0)] }
    }
}
