internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO

/// A pseudorandom row order that depends only on content, so that shuffling a file changes neither samples nor sums.
enum CanonicalOrder {
    /// Hashes each row of each table over the columns that all tables have.
    ///
    /// - Complexity: O(*n*) in the size of the data.
    static func hashes(_ tables: [Table], by names: [String]? = nil) -> [[UInt64]] {
        var hashes = tables.map { [UInt64](repeating: 0, count: $0.rowCount) }
        for name in names ?? tables[0].columns.map(\.name) {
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
    /// - Parameters:
    ///   - limit: The indices after this many may be left out.
    ///   - onDuplicate: Called with each index whose hash also occurs earlier.
    /// - Complexity: O(*n*).
    static func indices(_ hashes: [UInt64], limit: Int = .max, onDuplicate: (Int) -> Void = { _ in }) -> [Int32] {
        var keys = [UInt64].tabulating(hashes.count) { key(of: hashes[$0], copy: 0) }
        let repeated = hashes.possiblyRepeatedIndices
        var ordinal: UInt64 = 0
        var last: UInt64?
        for place in RadixSort.sortedIndices(repeated.map { hashes[Int($0)] }) {
            let index = repeated[Int(place)]
            let hash = hashes[Int(index)]
            ordinal = hash == last ? ordinal + 1 : 0
            last = hash
            if ordinal > 0 { onDuplicate(Int(index)) }
            keys[Int(index)] = key(of: hash, copy: ordinal)
        }
        guard case let bound = keyBound(first: limit, of: keys.count), bound < .max else {
            return RadixSort.sortedIndices(keys)
        }
        let first = keys.indices.filter { keys[$0] <= bound }
        return RadixSort.sortedIndices(first.map { keys[$0] }).map { Int32(first[Int($0)]) }
    }
}
