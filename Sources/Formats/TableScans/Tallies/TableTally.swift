internal import CoreAlgorithms
internal import MapReduce
package import TableIO

/// What one pass finds out about a table.
package struct TableTally: Mergeable, Equatable, Sendable {
    /// In the order of the table's columns.
    package private(set) var columns: [ColumnTally]
    /// One by all inputs, and one by each half of them. If a column changes, the other half still recognises the rows.
    package private(set) var samples: [InputSample]

    /// - Parameters:
    ///   - inputs: The columns by which a row is recognised in another version. Their order does not matter.
    ///   - targets: The columns with its label or other targets.
    ///   - numbers: The histograms that are known already, by column.
    package init(_ table: Table, inputs: Set<String>, targets: Set<String>, numbers: [Histogram?]?, threads: Int) {
        var zeros: [UInt64] { .tabulating(table.rowCount) { _ in 0 } }
        let sums = SleepingMutex((halves: [zeros, zeros], targets: zeros))
        let all = table.columns + table.derived.filter { inputs.contains($0.name) || targets.contains($0.name) }
        let tallies = parallelMap(all.count, threads: threads) { index -> ColumnTally? in
            let (name, cells) = (all[index].name, Cells(all[index], as: .values))
            let (seed, half, kinds) = (Self.hash(of: name), Self.half(of: name), cells.kinds)
            func add(_ rows: Range<Int>, _ hashes: [UInt64]) {
                // Formats spell a missing input differently, but a label such as `None` may be a class.
                func add(to sums: inout [UInt64], withMarkers: Bool) {
                    sums.withUnsafeMutableBufferPointer { sums in
                        for row in rows where withMarkers ? kinds[row] != .null : !kinds[row].isMissing {
                            sums[row] &+= ByteHash.hash(word: hashes[row &- rows.lowerBound], seed: seed)
                        }
                    }
                }
                if inputs.contains(name) { sums.withLock { add(to: &$0.halves[half], withMarkers: false) } }
                if targets.contains(name) { sums.withLock { add(to: &$0.targets, withMarkers: true) } }
            }
            guard index >= table.columns.count else {
                return ColumnTally(cells, numbers: numbers?[index], onHashes: add)
            }
            cells.forEachBlockOfHashes(rounds: true, spellsOutMarkers: true, add)
            return nil
        }
        columns = tallies.compactMap(\.self)
        let views = inputs.isEmpty ? 0 : Set(inputs.map(Self.half)).count == 2 ? 3 : 1
        samples = sums.withLock { sums in
            let (first, second) = (sums.halves[0], sums.halves[1])
            return ([[UInt64].tabulating(first.count) { first[$0] &+ second[$0] }] + sums.halves).prefix(views).map {
                InputSample(inputs: $0, targets: sums.targets)
            }
        }
    }

    /// 0 or 1. It depends on the name alone, so it stays when other columns come and go.
    package static func half(of column: String) -> Int { Int(hash(of: column) >> 63) }

    private static func hash(of name: String) -> UInt64 {
        Array(name.utf8).withUnsafeBytes { ByteHash.hash($0, seed: 0) }
    }

    package mutating func merge(_ other: TableTally) {
        columns.merge(other.columns)
        samples.merge(other.samples)
    }
}
