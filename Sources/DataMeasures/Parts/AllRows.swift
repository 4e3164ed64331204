internal import DatasetReader
internal import MapReduce

/// Some columns of every row, in one task. This is for methods that can neither be divided nor work on a sample.
struct AllRows {
    /// In a distributed job, the other columns are null.
    let data: MeasuredData
    /// The rows of a split in `CanonicalOrder`, by all of their cells.
    let canonicalOrder: (_ split: Int) -> [Int32]
}

extension PartitionedData {
    /// The most cells that one task of a distributed job takes, counting those that it holds as nulls.
    private static let maxGatheredCells = 100_000_000

    private struct Piece: Codable {
        struct Row: BitwiseCopyable {
            let ordinal: Int
            let hash: UInt64
        }

        let rows: PackedRows
        /// By split.
        let hashes: [Packed<Row>]
    }

    /// Returns nil if the rows are too many for one task.
    func allRows(_ name: String, columns: Set<String>) -> Gathered<AllRows>? {
        guard !parts.job.isLocal else {
            return parts.gathered().map { data in AllRows(data: data, canonicalOrder: { data.canonicalOrder($0) }) }
        }
        guard splits.reduce(0, { $0 + $1.rowCount * $1.columns.count }) <= Self.maxGatheredCells else { return nil }
        let pieces = parts.map { part -> [Piece] in
            let rows = part.splits.map { Array(0..<$0.rowCount) }
            let hashes = part.splits.enumerated().map { index, split in
                Packed(part.rowHashes(index).enumerated().map { Piece.Row(ordinal: split.ordinal($0), hash: $1) })
            }
            let packed = PackedRows(Dictionary(uniqueKeysWithValues: zip(0..., rows)), of: part.input, columns: columns)
            return [Piece(rows: packed, hashes: hashes)]
        }
        return pieces.gathered("rows.\(name)", piece: { $0[0] }, merge: { $0 }).map { [outline, settings] pieces in
            let orders = outline.splits.indices.map { split in
                var hashes = [UInt64](repeating: 0, count: outline.splits[split].rowCount)
                for piece in pieces { for row in piece.hashes[split].elements { hashes[row.ordinal] = row.hash } }
                return CanonicalOrder.indices(hashes)
            }
            let joined = Dataset(joining: pieces.map(\.rows), of: outline)
            return AllRows(data: MeasuredData(joined, of: outline, settings: settings)) { orders[$0] }
        }
    }
}
