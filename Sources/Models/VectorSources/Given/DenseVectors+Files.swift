internal import CoreAlgorithms
package import DatasetReader
internal import QuorumCore
package import SemanticSimilarity

extension DenseVectors {
    private static let numbersAtOnce = 1 << 20

    /// Reads `.npy` files whose vectors are in the order of the data's files.
    ///
    /// - Parameter files: Each file, with the indices of the tables that it covers.
    package init(files: [(path: String, tables: [Int])], for tables: [Dataset.Split]) throws(DatasetError) {
        var rows = VectorRows(count: tables.reduce(0) { $0 + $1.rowCount })
        for (path, covered) in files {
            let file = try NumPyFile(path)
            let (count, dimension) = (file.header.count, file.header.dimension)
            guard let order = FileOrder(of: covered, in: tables).rows(forCount: count) else {
                let sizes = covered.map { "\(tables[$0].name) \(tables[$0].rowCount)" }.joined(separator: ", ")
                let total = covered.reduce(0) { $0 + tables[$1].rowCount }
                throw DatasetError(
                    "bad_vectors", path, "it has \(count) vectors for \(total) rows (\(sizes)); give one for each row")
            }
            for block in order.indices.blocks(of: max(1, Self.numbersAtOnce / dimension)) {
                let numbers = try file.vectors(block)
                for case (let offset, let row?) in order[block].enumerated() {
                    do throws(VectorFault) {
                        try rows.set(row, to: numbers[offset * dimension..<(offset + 1) * dimension])
                    } catch {
                        throw DatasetError(
                            "bad_vectors", path, "the vector at index \(block.lowerBound + offset) \(error)")
                    }
                }
            }
        }
        self = rows.finish()
    }
}
