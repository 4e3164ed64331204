internal import CoreAlgorithms

/// The rows of a table with one byte for each cell, so that an exhaustive search for neighbours is fast.
///
/// The distance of two rows is the sum of the differences in the ranks of their numbers, scaled to 0...255, plus a
/// constant for each category in which they differ. So neither units nor heavy tails matter.
package struct TablePoints: Sendable {
    static let maxComparisons = 1_000_000_000
    /// More columns could overflow a distance.
    private static let maxColumns = 200
    private static let categoryDistance: UInt8 = 64

    private let numbers: [[UInt8]]
    private let categories: [[UInt8]]

    var width: Int { numbers.count + categories.count }

    package init(_ columns: [SampleColumn]) {
        let used = columns.prefix(Self.maxColumns)
        numbers = used.filter { $0.numbers != nil }.map { $0.ranks.map { $0.isNaN ? 0 : UInt8(1 + $0 * 254) } }
        // Categories beyond the 255th share a byte with others, which rarely matters.
        categories = used.filter { $0.numbers == nil }.map { $0.codes.map { $0 < 0 ? 255 : UInt8($0 % 255) } }
    }

    /// - Complexity: O(queries · candidates · columns).
    func neighbours(of queries: [Int], among candidates: [Int], count: Int, threads: Int) -> [[NearRow]] {
        let numberCells = numbers.map { column in candidates.map { column[$0] } }
        let categoryCells = categories.map { column in candidates.map { column[$0] } }
        return parallelMap(threads, threads: threads) { block in
            var distances = [UInt16](repeating: 0, count: candidates.count)
            return queries[queries.count * block / threads..<queries.count * (block + 1) / threads].map { query in
                distances.withUnsafeMutableBufferPointer { distances in
                    distances.update(repeating: 0)
                    for (column, cells) in zip(numbers, numberCells) {
                        let own = column[query]
                        Self.add(cells, to: distances) { max($0, own) &- min($0, own) }
                    }
                    for (column, cells) in zip(categories, categoryCells) {
                        let own = column[query]
                        Self.add(cells, to: distances) { $0 == own ? 0 : Self.categoryDistance }
                    }
                    return Self.nearest(count, distances, candidates, except: query)
                }
            }
        }.flatMap { $0 }
    }

    /// Uses pointers without bounds checks, so that the compiler vectorises the loop.
    @inline(__always)
    private static func add(
        _ cells: [UInt8], to distances: UnsafeMutableBufferPointer<UInt16>, _ distance: (UInt8) -> UInt8
    ) {
        cells.withUnsafeBufferPointer { cells in
            guard let source = cells.baseAddress, let sums = distances.baseAddress else { return }
            for index in 0..<cells.count { sums[index] &+= UInt16(truncatingIfNeeded: distance(source[index])) }
        }
    }

    private static func nearest(
        _ count: Int, _ distances: UnsafeMutableBufferPointer<UInt16>, _ candidates: [Int], except query: Int
    ) -> [NearRow] {
        guard let sums = distances.baseAddress else { return [] }
        var (best, limit) = ([NearRow](), UInt16.max)
        for index in 0..<distances.count where sums[index] < limit && candidates[index] != query {
            // Half a step stands for the rounding of the ranks, and keeps ratios of distances finite.
            let found = NearRow(row: candidates[index], distance: Float(sums[index]) + 0.5)
            best.insert(found, at: best.firstIndex { $0.distance > found.distance } ?? best.count)
            if best.count > count { best.removeLast() }
            if best.count == count { limit = UInt16(best[count - 1].distance) }
        }
        return best
    }
}
