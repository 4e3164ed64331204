internal import CoreAlgorithms

extension Interpolation {
    /// The rows nearest to one point, among those that have been searched. Equal rows count once.
    package struct Neighbours: Codable, Sendable {
        fileprivate static let maxCount = 12

        fileprivate struct Row: Codable {
            /// The distance in the high 16 bits. The others hold a hash of the numbers, which breaks ties.
            let key: UInt64
            let numbers: [Double]
        }

        /// The nearest first.
        private var rows: [Row] = []

        var points: [[Double]] { rows.map(\.numbers) }

        /// The largest key that a further neighbour can have.
        fileprivate var maxKey: UInt64 { rows.count < Self.maxCount ? .max : rows[Self.maxCount - 1].key }

        package mutating func merge(_ other: Neighbours) { for row in other.rows { insert(row) } }

        fileprivate mutating func insert(_ row: Row) {
            let place = rows.firstIndex { $0.key >= row.key } ?? rows.count
            guard place == rows.count || rows[place].key != row.key else { return }
            rows.insert(row, at: place)
            if rows.count > Self.maxCount { rows.removeLast() }
        }
    }

    /// The ranks of this many rows stay in the CPU's cache while all points are compared with them.
    private static let batchSize = 2048
    /// The number of distances that are tested together for a new neighbour.
    private static let runLength = 64

    /// Finds the neighbours of each point among some rows. The distance is the sum of the differences in rank.
    ///
    /// - Parameter cells: The numbers of all rows, for each of `columns`.
    /// - Complexity: O(points · rows · columns).
    package func neighbours(of points: [[Double]], among rows: [Int32], in cells: [[Double]], threads: Int)
        -> [Neighbours]
    {
        let pointRanks = points.map { zip($0, edges).map { Self.rank(of: $0, among: $1) } }
        let hashes = points.map { Self.hash($0) }
        let shares = max(1, min(threads, rows.count / Self.batchSize))
        let found = parallelMap(shares, threads: threads) { share in
            var found = [Neighbours](repeating: Neighbours(), count: points.count)
            var distances = [UInt16](repeating: 0, count: Self.batchSize)
            let own = rows[rows.count * share / shares..<rows.count * (share + 1) / shares]
            for start in stride(from: own.startIndex, to: own.endIndex, by: Self.batchSize) {
                let batch = Array(own[start...].prefix(Self.batchSize))
                let ranks = zip(cells, edges).map { cells, edges in
                    batch.map { Self.rank(of: cells[Int($0)], among: edges) }
                }
                for point in points.indices {
                    Self.measure(from: pointRanks[point], to: ranks, into: &distances)
                    Self.admit(batch, at: distances, in: cells, except: hashes[point], to: &found[point])
                }
            }
            return found
        }
        return found.dropFirst().reduce(into: found[0]) { all, others in
            for point in all.indices { all[point].merge(others[point]) }
        }
    }

    /// Uses pointers without bounds checks, so that the compiler vectorises the loop.
    private static func measure(from point: [UInt8], to ranks: [[UInt8]], into distances: inout [UInt16]) {
        distances.withUnsafeMutableBufferPointer { distances in
            distances.update(repeating: 0)
            for (own, column) in zip(point, ranks) {
                column.withUnsafeBufferPointer { column in
                    guard let source = column.baseAddress, let sums = distances.baseAddress else { return }
                    for index in 0..<column.count {
                        sums[index] &+= UInt16(truncatingIfNeeded: max(source[index], own) &- min(source[index], own))
                    }
                }
            }
        }
    }

    private static func admit(
        _ batch: [Int32], at distances: [UInt16], in cells: [[Double]], except ownHash: UInt64,
        to neighbours: inout Neighbours
    ) {
        var maxKey = neighbours.maxKey
        distances.withUnsafeBytes { bytes in
            for start in stride(from: 0, to: batch.count, by: runLength) {
                let run = bytes.loadUnaligned(fromByteOffset: 2 * start, as: SIMD64<UInt16>.self)
                let half = pointwiseMin(run.lowHalf, run.highHalf)
                guard UInt64(pointwiseMin(half.lowHalf, half.highHalf).min()) <= maxKey >> 48 else { continue }
                for index in start..<min(start + runLength, batch.count) where UInt64(distances[index]) <= maxKey >> 48
                {
                    let numbers = cells.lazy.map { $0[Int(batch[index])] }
                    let hash = hash(numbers)
                    let key = UInt64(distances[index]) << 48 | hash
                    guard key < maxKey, hash != ownHash else { continue }
                    neighbours.insert(Neighbours.Row(key: key, numbers: Array(numbers)))
                    maxKey = neighbours.maxKey
                }
            }
        }
    }

    /// Returns a hash of 48 bits.
    private static func hash(_ numbers: some Sequence<Double>) -> UInt64 {
        numbers.reduce(0) { ByteHash.hash(word: $1.isFinite ? ($1 + 0).bitPattern : 1, seed: $0) } >> 16
    }

    /// Returns the number of edges that are at most a number, which is 0 for a missing one.
    @inline(__always)
    private static func rank(of number: Double, among edges: [Double]) -> UInt8 {
        edges.withUnsafeBufferPointer { edges in
            var rank = 0
            for shift in (0..<8).reversed() { rank &+= (edges[rank &+ 1 &<< shift &- 1] <= number ? 1 : 0) &<< shift }
            return UInt8(truncatingIfNeeded: rank)
        }
    }
}
