internal import CoreAlgorithms
internal import MapReduce

/// The rows whose twins are searched for, in groups such as the splits.
package struct TwinQueries: Mergeable, Sendable {
    struct Member: BitwiseCopyable, Sendable {
        let group: Int
        /// The row's number in its split.
        let ordinal: Int
    }

    private(set) var rows = EncodedRows()
    /// One for each of `rows`.
    private(set) var members = Packed<Member>()

    package init() {}

    /// - Parameter ordinal: Returns the number of a row of `source` among all rows of its split.
    package mutating func add(
        _ chosen: [Int], of source: TwinSource, group: Int, ordinal: (Int) -> Int, encoder: TwinEncoder, threads: Int
    ) {
        let blocks = chosen.indices.blocks(of: encoder.rowsPerBlock)
        rows = parallelReduce(blocks.count, threads: threads, into: exchange(&rows, with: EncodedRows())) {
            encoder.encode(Array(chosen[blocks[$0]]), of: source)
        } combine: { all, block, index in
            if index == 0 { all.codes.reserveLargeCapacity(all.codes.count + block.codes.count * blocks.count * 9 / 8) }
            all.append(block)
        }
        members.elements += chosen.map { Member(group: group, ordinal: ordinal($0)) }
    }

    package mutating func merge(_ other: TwinQueries) {
        rows.append(other.rows)
        members.elements += other.members.elements
    }
}
