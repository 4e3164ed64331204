internal import DatasetReader
internal import MapReduce
internal import TableIO

/// A column that both tables of a pair have.
struct DriftingColumn: Sendable {
    let name: String
    let kind: FeatureKind
    /// Indices into the splits; one more than the last for the reference.
    let base: Int
    let other: Int

    init(_ name: String, kind: FeatureKind, in pair: DriftPair) {
        self.name = name
        self.kind = kind
        base = pair.tables[0]
        other = pair.tables[1]
    }
}

extension PartitionedData {
    /// Measures the drift of each column. It is nil if all values are missing.
    ///
    /// - Parameter maxListed: How many of the first bins to keep.
    func drifts(_ name: String, of columns: [DriftingColumn], maxListed: Int = 0) throws -> [FeatureDrift?] {
        let (numeric, categorical) = try together(
            { try numericDrifts("\(name).numbers", columns, maxListed) },
            { try columns.mapTogether { try categoricalDrift(name, $0, maxListed) } })
        return zip(numeric, categorical).map { $0 ?? $1 }
    }

    private func rows(_ column: DriftingColumn) -> (base: Int, other: Int) {
        (outline.tables[column.base].rowCount, outline.tables[column.other].rowCount)
    }

    /// Sorts each column once, for all of its pairs.
    private func numericDrifts(_ name: String, _ columns: [DriftingColumn], _ maxListed: Int) throws -> [FeatureDrift?]
    {
        let numeric = columns.indices.filter { columns[$0].kind == .numbers }
        let groups = Dictionary(grouping: numeric) { columns[$0].name }.values.sorted { $0[0] < $1[0] }
        let pairs = groups.map { $0.map { columns[$0] } }
        let series = SortedSeries(data: self, name: name, count: groups.count, tables: outline.tables.count) {
            part, series, table in
            guard pairs[series].contains(where: { $0.base == table || $0.other == table }) else { return [] }
            return part[table: table].table[pairs[series][0].name]!.finiteSortKeys
        }
        let summaries = try series.summarise { _, range in
            NumericShift.firstPass(range)
        } then: { (series, range, order: [OrderStatistics]) in
            pairs[series].map { NumericShift(range, base: $0.base, other: $0.other, order) }
        }
        var drifts = [FeatureDrift?](repeating: nil, count: columns.count)
        for (index, shift) in zip(groups.joined(), summaries.flatMap(\.1)) {
            drifts[index] = FeatureDrift(columns[index].name, shift, rows: rows(columns[index]), maxListed: maxListed)
        }
        return drifts
    }

    private func categoricalDrift(_ name: String, _ column: DriftingColumn, _ maxListed: Int) throws -> FeatureDrift? {
        guard case .categories(let count) = column.kind, count > 0 else { return nil }
        let subject = "\(column.base).\(column.other).\(column.name)"
        let (values, base, other) =
            hasColumn(column.name) && column.base < splits.count
            ? (valueCounts(column.name), column.base, column.other)
            : (valueCounts(column.name, in: [column.base, column.other]), 0, 1)
        let rows = rows(column)
        let present = try values.reduce("\(name).totals.\(subject)") { ValueTotals($0) }.get().rows
        let shift = try values.enumerated().reduce("\(name).categories.\(subject)") { bucket, values -> BinShift in
            // Sort the values so that floating-point sums do not depend on row order.
            let (before, after) = (values.counts[base], values.counts[other])
            let codes = values.codesInByteOrder.filter { before[Int($0)] + after[Int($0)] > 0 }
            return BinShift(
                base: codes.map { before[Int($0)] }, other: codes.map { after[Int($0)] },
                missing: bucket == 0 ? (rows.base - present[base], rows.other - present[other]) : (0, 0), rows: rows,
                maxListed: maxListed
            ) { index in .category(values.withValue(codes[index]) { Array($0) }) }
        }.get()
        return FeatureDrift(column.name, categories: shift)
    }
}
