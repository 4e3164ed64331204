internal import CoreAlgorithms

/// The full shingle sets of selected texts, for exact comparison.
///
/// A set is a sorted array of hashes, identified by the index of the text's MinHash sketch in `Sketches`.
struct ShingleSets: Sendable {
    /// The sizes of two shingle sets and of their intersection.
    struct Overlap {
        let shared: Int
        let a: Int
        let b: Int

        var union: Int { a + b - shared }
        var jaccard: Double { Double(shared) / Double(union) }
        /// The fraction of the smaller set that is in the larger one.
        var containment: Double { Double(shared) / Double(min(a, b)) }
        /// Whether the Jaccard similarity is at least 0.8.
        var isNear: Bool { shared * 5 >= union * 4 }
        /// Whether the containment is at least 0.9.
        var isContained: Bool { shared * 10 >= min(a, b) * 9 }
    }

    /// Many sets share one array, because only large arrays can spill to disk.
    private let hashes: [ArraySlice<UInt64>]
    /// The index in `hashes` of each sketch, or -1 if it was not selected.
    private var setIndices: [Int32]

    /// - Parameter wanted: The distinct sketches whose texts are shingled again.
    init(
        _ sketches: Sketches, _ columns: [PackedTexts], wanted: [Int32],
        boilerplate: BoilerplateShingles?, threads: Int
    ) {
        setIndices = Array(repeating: -1, count: sketches.count)
        for (index, sketch) in wanted.enumerated() { setIndices[Int(sketch)] = Int32(index) }
        var firstRows: [Int] = [0]
        for column in columns { firstRows.append(firstRows.last! + column.count) }
        let blocks = wanted.indices.blocks(threads: threads, maxSize: 4096)
        hashes = parallelMap(blocks.count, threads: threads) { [firstRows] block -> [ArraySlice<UInt64>] in
            var (shingles, all) = (Shingles(excluding: boilerplate), [UInt64]())
            let ranges = wanted[blocks[block]].map { sketch in
                let (row, start) = (Int(sketches.rows[Int(sketch)]), all.count)
                let column = firstRows.lastIndex { $0 <= row }!
                all += columns[column].withCells { cells in
                    shingles.sortedSet(cells[scattered: row - firstRows[column]], sketches.kinds[Int(sketch)])
                }
                return start..<all.count
            }
            return ranges.map { all[$0] }
        }.flatMap { $0 }
    }

    /// Intersects the sets of two `wanted` sketches with a branch-free merge.
    ///
    /// - Complexity: O(*n*) in the size of both sets.
    func overlap(_ a: Int32, _ b: Int32) -> Overlap {
        hashes[Int(setIndices[Int(a)])].withUnsafeBufferPointer { first in
            hashes[Int(setIndices[Int(b)])].withUnsafeBufferPointer { second in
                var (i, j, shared) = (0, 0, 0)
                while i < first.count, j < second.count {
                    let (x, y) = (first[i], second[j])
                    shared += x == y ? 1 : 0
                    i += x <= y ? 1 : 0
                    j += y <= x ? 1 : 0
                }
                return Overlap(shared: shared, a: first.count, b: second.count)
            }
        }
    }
}
