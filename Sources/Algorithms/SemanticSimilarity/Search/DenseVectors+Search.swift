internal import CMatrix
internal import CoreAlgorithms

extension DenseVectors: VectorSpace {
    /// Up to this many targets, or queries, every pair is compared.
    private static let exactLimits = (targets: 50_000, queries: 5000)

    static func isExact(queries: Int, targets: Int) -> Bool {
        targets <= exactLimits.targets || queries <= exactLimits.queries
    }

    func neighbours(of queries: [Int32], among targets: [Int32], count: Int, threads: Int) -> Neighbours {
        guard !Self.isExact(queries: queries.count, targets: targets.count) else {
            return compareAll(queries, with: targets, of: nil, count: count, threads: threads)
        }
        return InvertedFile(targets, of: self, threads: threads).neighbours(of: queries, count: count, threads: threads)
    }

    func compareAll(
        _ queries: [Int32], with targets: [Int32], of other: DenseVectors?, count: Int, threads: Int
    ) -> Neighbours {
        let blocks = queries.indices.blocks(threads: threads, maxSize: 1 << 12)
        let parts = parallelMap(blocks.count, threads: threads) { index in
            let block = Array(queries[blocks[index]])
            var found = Neighbours(queries: block.count, count: count)
            compare(block, at: Array(block.indices), with: targets, of: other, into: &found)
            return found
        }
        return Neighbours(joining: parts, count: count)
    }

    /// Multiplies some of the queries with the targets, in tiles that stay in the processor's cache.
    ///
    /// - Parameter other: The vectors that the targets refer to, if not these.
    func compare(
        _ queries: [Int32], at positions: [Int], with targets: [Int32], of other: DenseVectors?,
        into found: inout Neighbours
    ) {
        let (height, width, panel) = (48, 1024 + Int(MATRIX_PANEL), Int(MATRIX_PANEL))
        let zeros = [Float](repeating: 0, count: width)
        var products = [Float](repeating: 0, count: height * width)
        var input: [Float] = []
        for columns in targets.indices.blocks(of: width) {
            let weights = (other ?? self).panels(of: targets[columns])
            for rows in positions.indices.blocks(of: height) {
                input.removeAll(keepingCapacity: true)
                for position in positions[rows] { input += self[Int(queries[position])] }
                matrix_product(
                    input, dimension, rows.count, weights, panel * dimension, zeros, dimension,
                    weights.count / (panel * dimension), 0, &products, width)
                products.withUnsafeBufferPointer { products in
                    for (row, position) in positions[rows].enumerated() {
                        found.offer(
                            targets[columns], similarities: products.baseAddress! + row * width,
                            except: other == nil ? queries[position] : -1, to: position)
                    }
                }
            }
        }
    }

    /// The vectors as the weights of `matrix_product`.
    private func panels(of vectors: ArraySlice<Int32>) -> [Float] {
        let panel = Int(MATRIX_PANEL)
        var weights = [Float](repeating: 0, count: (vectors.count + panel - 1) / panel * panel * dimension)
        for (column, vector) in vectors.enumerated() {
            let (source, start) = (Int(vector) * dimension, column / panel * panel * dimension + column % panel)
            for index in 0..<dimension { weights[start + index * panel] = values[source + index] }
        }
        return weights
    }
}

extension Neighbours {
    /// - Parameter similarities: One for each target, padded to whole panels.
    @inline(__always)
    fileprivate mutating func offer(
        _ targets: ArraySlice<Int32>, similarities: UnsafePointer<Float>, except own: Int32, to query: Int
    ) {
        var floor = floor(of: query)
        for start in stride(from: 0, to: targets.count, by: 8) {
            // Nearly all targets are too far, so eight are ruled out at once.
            guard any(UnsafeRawPointer(similarities + start).loadUnaligned(as: SIMD8<Float>.self) .> floor) else {
                continue
            }
            for index in start..<min(start + 8, targets.count) where similarities[index] > floor {
                let target = targets[targets.startIndex + index]
                if target != own { offer(Neighbour(vector: target, similarity: similarities[index]), to: query) }
                floor = self.floor(of: query)
            }
        }
    }
}
