internal import CoreAlgorithms
internal import DatasetReader
internal import Statistics
internal import TableIO

extension PartitionedData {
    /// Equal-frequency bins for the finite numbers that each column has in all splits. Nil for a column without any.
    func quantileBins(
        _ name: String, of columns: [String], bins: Int
    ) throws -> [(bins: QuantileBins, isConstant: Bool)?] {
        let series = SortedSeries(data: self, name: name, count: columns.count, tables: 1) { part, series, _ in
            part.splits.flatMap { $0.table[columns[series]]?.finiteSortKeys ?? [] }
        }
        return try series.summarise { _, range in
            OrderStatistics(range, table: 0) { QuantileBins.ranks(count: $0, bins: bins) }
        }.map { order in
            guard order.count > 0 else { return nil }
            return (QuantileBins(count: order.count, bins: bins) { SortKey.real(order[$0]) }, order.min == order.max)
        }
    }
}

extension Column {
    /// The sort keys of the finite numbers.
    ///
    /// - Precondition: All cells are numbers or missing.
    var finiteSortKeys: [UInt64] {
        var keys: [UInt64] = []
        keys.reserveCapacity(count)
        for number in asNumbers()! where number.isFinite { keys.append(SortKey.of(number)) }
        return keys
    }

    /// The bin of each cell, or -1 if it is not a finite number.
    ///
    /// - Precondition: All cells are numbers or missing.
    func binned(_ bins: QuantileBins) -> [Int32] { asNumbers()!.map { $0.isFinite ? Int32(bins.bin(of: $0)) : -1 } }
}
