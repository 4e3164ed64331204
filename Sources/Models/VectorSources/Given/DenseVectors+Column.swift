internal import CoreAlgorithms
package import DatasetReader
internal import QuorumCore
package import SemanticSimilarity
internal import TableIO

extension DenseVectors {
    private static let rowsAtOnce = 1024

    /// The vectors of tables that were read with `TableOptions.vectorColumn`.
    package init(columnOf tables: [Dataset.Split], threads: Int) throws(DatasetError) {
        var rows = VectorRows(count: tables.reduce(0) { $0 + $1.rowCount })
        var start = 0
        for table in tables {
            defer { start += table.rowCount }
            guard let column = table.vectors else { continue }
            for block in (0..<table.rowCount).blocks(of: Self.rowsAtOnce) {
                let parsed = parallelMap(block.count, threads: column.isPacked ? 1 : threads) {
                    column.numbers(at: table.position(block.lowerBound + $0))
                }
                for (row, numbers) in zip(block, parsed) {
                    do throws(VectorFault) {
                        let vector = try numbers.get()
                        if !vector.isEmpty { try rows.set(start + row, to: vector[...]) }
                    } catch {
                        throw DatasetError(
                            "bad_vectors", table.file(row) ?? table.path ?? table.name,
                            "row \(table.fileRow(row) + 1) of column '\(column.cells.name)' \(error)")
                    }
                }
            }
        }
        self = rows.finish()
    }
}

extension VectorColumn {
    fileprivate func numbers(at position: Int) -> Result<[Float], VectorFault> {
        guard !cells.isNull(position) else { return .success([]) }
        guard isPacked || cells.isUTF8 else { return .failure(.notAList) }
        return cells.asText().withCells { cells in
            Result { () throws(VectorFault) in
                isPacked
                    ? Array(cells[position].bindMemory(to: Float.self)) : try PrintedVector.numbers(in: cells[position])
            }
        }
    }
}
