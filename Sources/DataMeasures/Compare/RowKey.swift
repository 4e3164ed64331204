internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import TableIO

/// Stands for the content of a row in every task of a job.
///
/// It is a 128-bit hash. Among 10¹¹ rows, two different ones share a key with a probability of about 10⁻¹⁷.
typealias RowKey = Key128

extension RowKey {
    private static let seeds: (high: UInt64, low: UInt64) = (0x243f_6a88_85a3_08d3, 0x1319_8a2e_0370_7344)

    /// The keys of the rows of one table.
    static func of(_ columns: [ComparedColumn], rowCount: Int, threads: Int = 1) -> [RowKey] {
        let hashes = ComparedColumn.hashes(
            of: columns, rowCount: rowCount, seeds: [seeds.high, seeds.low], threads: threads)
        return (0..<rowCount).map { RowKey(high: hashes[2 * $0], low: hashes[2 * $0 + 1]) }
    }

    /// The key of the same content followed by a word.
    func adding(_ word: UInt64) -> RowKey {
        RowKey(high: ByteHash.hash(word: word, seed: high), low: ByteHash.hash(word: word, seed: low))
    }

    /// The key of a single value.
    init(value: UnsafeRawBufferPointer) {
        self.init(high: ByteHash.hash(value, seed: Self.seeds.high), low: ByteHash.hash(value, seed: Self.seeds.low))
    }

    /// On one machine, the number of a group serves as its key, so that rows need not be hashed again.
    init(group: Int32) { self.init(high: 0, low: UInt64(group)) }

    /// A key that only the row with this address has.
    init(uniqueTo address: RowAddress) {
        let word = UInt64(address.ordinal)
        let table = UInt64(address.table) + 1
        self.init(
            high: ByteHash.hash(word: word, seed: ByteHash.hash(word: table, seed: ~Self.seeds.high)),
            low: ByteHash.hash(word: word, seed: ByteHash.hash(word: table, seed: ~Self.seeds.low)))
    }
}

extension MeasuredData {
    /// The key of each row, by split. Rows have the same key if `rowGroups(variant)` would group them.
    func rowKeys(_ variant: RowEquality) -> [[RowKey]] {
        var keys = rowKeys(by: comparedColumns(variant), normalised: variant.isNormalised)
        if variant.comparesIdentifier { separateRowsWithoutIdentifier(in: &keys) }
        return keys
    }

    /// Gives each row whose identifier is missing a key of its own, because such rows are not known to be one record.
    func separateRowsWithoutIdentifier(in keys: inout [[RowKey]]) {
        for (split, identifiers) in columns(named: roles.recordIdentifier!).enumerated() {
            let texts = identifiers.isUTF8 ? identifiers.asText() : nil
            for row in keys[split].indices where identifiers.isNull(row) || texts?.range(row).isEmpty == true {
                keys[split][row] = RowKey(uniqueTo: address(split, row: row))
            }
        }
    }

    /// The keys that correspond to `rowGroups(by:normalised:)`.
    func rowKeys(by names: [String], normalised: Bool) -> [[RowKey]] {
        let compared = names.map { uncodedColumn($0, normalised: normalised) }
        return splits.indices.map { split in
            let columns = compared.map { $0[split] }
            var keys = RowKey.of(columns, rowCount: splits[split].rowCount, threads: settings.threads)
            // Blank rows are not duplicates.
            guard columns.count > 1, columns.allSatisfy({ $0.validity.contains(false) }) else { return keys }
            for row in keys.indices where columns.allSatisfy({ !$0.validity[row] }) {
                keys[row] = RowKey(uniqueTo: address(split, row: row))
            }
            return keys
        }
    }

    /// Like `comparedColumn`, but without value codes, so that cells have the same hash in every task.
    func uncodedColumn(_ name: String, normalised: Bool) -> [ComparedColumn] {
        let columns = columns(named: name)
        let isText = columns.allSatisfy(\.isUTF8)
        return ComparedColumn.unified(columns).map {
            normalised && isText ? $0.normalised : $0
        }
    }
}
