internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO

/// A pseudorandom row order that depends only on content, so that shuffling a file changes neither samples nor sums.
enum CanonicalOrder {
    /// Hashes each row of each table over the columns that all tables have.
    ///
    /// - Complexity: O(*n*) in the size of the data.
    static func hashes(_ tables: [Table]) -> [[UInt64]] {
        var hashes = tables.map { [UInt64](repeating: 0, count: $0.rowCount) }
        for name in tables[0].columns.map(\.name) {
            let columns = tables.compactMap { $0[name] }
            guard columns.count == tables.count else { continue }
            for (table, column) in ComparedColumn.unified(columns).enumerated() { column.fold(into: &hashes[table]) }
        }
        return hashes
    }

    /// Returns the indices of `hashes` in canonical order.
    ///
    /// Each copy of a row is placed independently, so any prefix is a uniform sample of rows, duplicates included.
    static func of(_ hashes: [UInt64]) -> [Int] { indices(hashes).map { Int($0) } }

    /// The key by which a row is sorted, given how many earlier rows have the same hash.
    @inline(__always)
    static func key(of hash: UInt64, copy: UInt64) -> UInt64 { ByteHash.hash(word: hash, seed: copy) }

    /// An upper bound on the keys of the first `limit` of `count` rows.
    ///
    /// Keys are uniform, and the margin is at least eight standard deviations.
    static func keyBound(first limit: Int, of count: Int) -> UInt64 {
        let share = (Double(limit) + 8 * Double(limit).squareRoot() + 64) / Double(max(1, count))
        return share < 1 ? UInt64(share * 0x1p64) : .max
    }

    /// The same order as `of(_:)`, in 32-bit indices.
    ///
    /// - Parameter onDuplicate: Called with each index whose hash also occurs earlier.
    /// - Complexity: O(*n*).
    static func indices(_ hashes: [UInt64], onDuplicate: (Int) -> Void = { _ in }) -> [Int32] {
        var keys = [UInt64](repeating: 0, count: hashes.count)
        var ordinal: UInt64 = 0
        var last: UInt64?
        for index in RadixSort.sortedIndices(hashes) {
            let hash = hashes[Int(index)]
            ordinal = hash == last ? ordinal + 1 : 0
            last = hash
            if ordinal > 0 { onDuplicate(Int(index)) }
            keys[Int(index)] = key(of: hash, copy: ordinal)
        }
        return RadixSort.sortedIndices(keys)
    }
}
