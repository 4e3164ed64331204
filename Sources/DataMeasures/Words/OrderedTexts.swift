internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO
internal import TextSimilarity

/// The texts of a column in `CanonicalOrder`, so that any prefix is a random sample.
struct OrderedTexts: Sendable {
    let text: UTF8Column
    /// The hash of each row's normalised text, or 0 if it has none.
    let hashes: [UInt64]
    /// The size of each row's normalised text.
    let sizes: [Int32]
    /// The rows that have a text, in canonical order.
    let order: [Int32]
    /// Whether each row duplicates an earlier one.
    private let isCopy: [Bool]
    private let totalCount: Int
    private let distinctCount: Int

    init(_ column: Column, threads: Int) {
        let text = column.asText()
        let (hashes, sizes) = Self.digests(column, threads: threads)
        self.sizes = sizes
        self.text = text
        self.hashes = hashes
        let rows = (0..<Int32(column.count)).filter { !column.isNull(Int($0)) }
        var isCopy = [Bool](repeating: false, count: column.count)
        let indices = CanonicalOrder.indices(rows.map { hashes[Int($0)] }) { isCopy[Int(rows[$0])] = true }
        order = indices.map { rows[Int($0)] }
        totalCount = rows.count
        distinctCount = rows.count - isCopy.count { $0 }
        self.isCopy = isCopy
    }

    /// The texts of a sample that was drawn elsewhere, from `available` texts.
    init(_ column: Column, sample rows: [Int], available: Int, threads: Int) {
        text = column.asText()
        (hashes, sizes) = Self.digests(column, threads: threads)
        order = rows.map { Int32($0) }
        isCopy = Array(repeating: false, count: column.count)
        totalCount = available
        distinctCount = available
    }

    /// The hash of each row's normalised text, or 0 if it has none.
    static func hashes(_ column: Column, threads: Int) -> [UInt64] {
        mapNormalised(column, threads: threads, null: 0) { hash($0) }
    }

    private static func digests(_ column: Column, threads: Int) -> (hashes: [UInt64], sizes: [Int32]) {
        let all = mapNormalised(column, threads: threads, null: (hash: 0, size: 0)) {
            (hash: hash($0), size: Int32(clamping: $0.count))
        }
        return (all.map(\.hash), all.map(\.size))
    }

    static func hash(_ normalised: UnsafeRawBufferPointer) -> UInt64 { ByteHash.hash(normalised, seed: 0) }

    /// Computes a value from each row's normalised text. Rows without text get `null`.
    static func mapNormalised<Value: Sendable>(
        _ column: Column, threads: Int, null: Value, _ transform: @Sendable (UnsafeRawBufferPointer) -> Value
    ) -> [Value] {
        let text = column.asText()
        let parts = threads * 4
        let length = (column.count + parts - 1) / parts
        return parallelMap(parts, threads: threads) { part in
            text.withCells { cells in
                (min(part * length, column.count)..<min((part + 1) * length, column.count)).map { row -> Value in
                    column.isNull(row) ? null : TextNormaliser.withNormalised(cells[row], transform)
                }
            }
        }.flatMap { $0 }
    }

    func count(distinct: Bool) -> Int { distinct ? distinctCount : totalCount }

    /// The indices into `order` of up to `limit` texts, optionally skipping duplicates.
    func sampleIndices(_ limit: Int, distinct: Bool) -> some Sequence<Int> {
        order.indices.lazy.filter { !distinct || !isCopy[Int(order[$0])] }.prefix(limit)
    }
}
