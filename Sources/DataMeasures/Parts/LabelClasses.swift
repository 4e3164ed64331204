internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce

/// The labels of all splits in byte order, so that a class has the same index in every task.
struct LabelClasses {
    private struct Label: Hashable, Codable {
        let bytes: [UInt8]
    }

    let names: [String]
    /// The number of rows, by split and class.
    let counts: [[Int]]
    /// The hash of each class's text.
    let hashes: [UInt64]
    private let column: String
    private let indices: [Label: Int32]

    var count: Int { names.count }

    /// Every task loads all classes, so check `labelKind()` first.
    ///
    /// - Precondition: There is a label column.
    init(_ data: PartitionedData) throws {
        column = data.labelColumn!
        let found = try data.valueCounts(column).reduce("label_classes") { values in
            var counts: [Label: [Int]] = [:]
            values.forEachValue { code, bytes in counts[Label(bytes: Array(bytes))] = values.counts.map { $0[code] } }
            return counts
        }.get().sorted { $0.key.bytes.lexicographicallyPrecedes($1.key.bytes) }
        names = found.map { String(decoding: $0.key.bytes, as: UTF8.self) }
        hashes = found.map { $0.key.bytes.withUnsafeBytes { ByteHash.hash($0, seed: 0) } }
        counts = data.splits.indices.map { split in found.map { $0.value[split] } }
        indices = Dictionary(uniqueKeysWithValues: zip(found.map(\.key), 0...))
    }

    /// The class of each row that a part has of a split; negative for unlabeled rows.
    func codes(in part: MeasuredData, split: Int) -> [Int32] {
        let labels = part.paddedCodes(column)
        var classes = [Int32](repeating: -1, count: labels.count)
        labels.forEachValue { code, bytes in classes[code] = indices[Label(bytes: Array(bytes))]! }
        return labels.codes[split].map { $0 < 0 ? -1 : classes[Int($0)] }
    }
}
