internal import CoreAlgorithms
internal import MapReduce

/// What a `TwinSearch` has found for one group of queries, such as the rows of a test split.
package struct SearchedRows: Mergeable, Sendable {
    struct Row: BitwiseCopyable, Sendable {
        let ordinal: Int
        let content: UInt64
        /// The number of word pairs or cells.
        let size: Int
        /// The `CellRarity` of a table row in a search for leaks, and otherwise 0.
        let rarity: Int
        var neighbourhood: Neighbourhood
    }

    package internal(set) var count = 0
    /// The number of rows for which the search's guarantee does not hold.
    package internal(set) var uncoveredCount = 0
    /// The rows that have any neighbour or a rarity, by ordinal.
    var rows = Packed<Row>()
    /// The distance that stands in for a fifth neighbour that was not found.
    let farDistance: Int

    init(farDistance: Int) { self.farDistance = farDistance }

    mutating func sortRows() {
        let all = rows.elements
        guard !zip(all, all.dropFirst()).allSatisfy({ $0.ordinal < $1.ordinal }) else { return }
        rows.elements = RadixSort.sortedIndices(all.map { UInt64($0.ordinal) }).map { all[Int($0)] }
    }

    /// Adds what the same queries have found in another part of the streamed split.
    package mutating func merge(_ other: SearchedRows) {
        rows.elements += other.rows.elements
        sortRows()
        var merged: [Row] = []
        for row in rows.elements {
            if merged.last?.ordinal == row.ordinal {
                merged[merged.count - 1].neighbourhood.merge(row.neighbourhood)
            } else {
                merged.append(row)
            }
        }
        rows.elements = merged
    }

    /// Adds the result of another batch of queries.
    package mutating func append(_ batch: SearchedRows) {
        count += batch.count
        uncoveredCount += batch.uncoveredCount
        rows.elements += batch.rows.elements
        sortRows()
    }

    /// Corrects the result for queries that were streamed too, and so have found themselves.
    package mutating func removeOwnRows() {
        for index in rows.elements.indices { rows.elements[index].neighbourhood.removeOwnRow() }
        rows.elements.removeAll { $0.neighbourhood.isEmpty && $0.rarity == 0 }
    }

    /// Returns the number of rows that have a twin at one of the levels.
    package func count(at levels: [TwinLevel]) -> Int { hasTwin(at: levels).count { $0 } }

    /// Returns for each of `rows` whether it has a twin at one of the levels.
    func hasTwin(at levels: [TwinLevel]) -> [Bool] {
        var hasTwin = [Bool](repeating: false, count: rows.elements.count)
        rows.elements.withUnsafeBufferPointer { rows in
            for level in levels {
                for index in rows.indices where level.hasTwin(rows[index], farDistance: farDistance) {
                    hasTwin[index] = true
                }
            }
        }
        return hasTwin
    }

    /// Returns each row that has a twin at one of the levels, with the twin of the first such level.
    package func twins(at levels: [TwinLevel]) -> [Twin] {
        rows.elements.compactMap { row in
            var twin: Twin?
            for level in levels {
                guard let found = level.twin(of: row, farDistance: farDistance) else { continue }
                if twin == nil { twin = found } else { twin!.radius.widen(to: found.radius) }
            }
            return twin
        }
    }
}
