internal import DatasetReader
internal import MapReduce
internal import Statistics
internal import TableIO

/// Columns whose values may explain a difference between groups.
struct Confounders {
    private enum Strata {
        case categories(ValueList)
        case quantiles(QuantileBins)

        var count: Int {
            switch self {
            case .categories(let values): values.count
            case .quantiles(let bins): bins.count
            }
        }

        /// The stratum of each row, by split. Missing values are negative.
        func codes(_ column: String, in part: MeasuredData) -> [[Int32]] {
            switch self {
            case .categories(let values): values.indices(of: part.valueCodes(column))
            case .quantiles(let bins): part.splits.map { $0.table[column]!.binned(bins) }
            }
        }
    }

    private static let maxValues = 50
    static let maxColumns = 30
    private static let quantiles = 5

    private let columns: [(name: String, strata: Strata)]
    /// The number of candidate columns. Only the first `maxColumns` are used.
    let available: Int

    var count: Int { columns.count }

    /// Stratifies categorical columns by value and numeric columns by quintile.
    init(_ data: PartitionedData) throws {
        let features = try data.featureKinds(in: Array(data.splits.indices), label: false)
        available = features.count
        let used = features.prefix(Self.maxColumns)
        let numeric = used.filter { $0.kind == .numbers }.map(\.name)
        let (bins, categories) = try together(
            { try data.quantileBins("bias.label_rate.quantiles", of: numeric, bins: Self.quantiles) },
            { try used.mapTogether { try Self.categories($0.name, $0.kind, data) } })
        columns = zip(used, categories).compactMap { feature, categories in
            if let categories { return (feature.name, .categories(categories)) }
            guard let index = numeric.firstIndex(of: feature.name), let found = bins[index], !found.isConstant
            else { return nil }
            return (feature.name, .quantiles(found.bins))
        }
    }

    private static func categories(_ name: String, _ kind: FeatureKind, _ data: PartitionedData) throws -> ValueList? {
        guard case .categories(let count) = kind, (2...maxValues).contains(count) else { return nil }
        let values = data.valueCounts(name).reduce("bias.label_rate.strata.\(name)") { values in
            Set((0..<Int32(values.count)).map { values.withValue($0) { Array($0) } })
        }
        return ValueList(try values.get())
    }

    /// For each of `rates`, compares its two extreme groups within the strata of every other column.
    func adjustments(
        _ rates: [GroupRates], _ groups: ProtectedGroups, _ labels: LabelClasses, _ data: PartitionedData
    ) throws -> [[GroupRates.Adjustment]] {
        let columns = columns.filter { $0.name != groups.role.column }
        guard !rates.isEmpty, !columns.isEmpty else { return rates.map { _ in [] } }
        let tables = try data.parts.reduce("bias.label_rate.tables.\(groups.role.column)") { part -> [[[Int]]] in
            let groups = groups.values.indices(of: part.valueCodes(groups.role.column))
            let labels = part.splits.indices.map { labels.codes(in: part, split: $0) }
            return columns.map { column in
                let strata = column.strata.codes(column.name, in: part)
                return rates.map { Self.tables($0, strata, count: column.strata.count, groups, labels) }
            }
        }.get()
        return rates.indices.map { rate in
            zip(columns, tables).compactMap { column, tables in
                MantelHaenszel(Self.strata(tables[rate])).map {
                    GroupRates.Adjustment(column: column.name, result: $0, adjustedP: $0.p)
                }
            }
        }
    }

    /// Counts one 2 × 2 table per stratum: the highest and lowest groups against having the label or not.
    private static func tables(
        _ rate: GroupRates, _ strata: [[Int32]], count: Int, _ groups: [[Int32]], _ labels: [[Int32]]
    ) -> [Int] {
        var cells = [Int](repeating: 0, count: 4 * count)
        let (high, low, label) = (Int32(rate.highest.index), Int32(rate.lowest.index), Int32(rate.labelIndex))
        for split in strata.indices {
            let (groups, labels) = (groups[split], labels[split])
            for (row, stratum) in strata[split].enumerated()
            where stratum >= 0 && labels[row] >= 0 && (groups[row] == high || groups[row] == low) {
                cells[4 * Int(stratum) + (groups[row] == high ? 0 : 2) + (labels[row] == label ? 0 : 1)] += 1
            }
        }
        return cells
    }

    private static func strata(_ cells: [Int]) -> [MantelHaenszel.Stratum] {
        stride(from: 0, to: cells.count, by: 4).map { start in
            var stratum = MantelHaenszel.Stratum()
            (stratum.a, stratum.b) = (Double(cells[start]), Double(cells[start + 1]))
            (stratum.c, stratum.d) = (Double(cells[start + 2]), Double(cells[start + 3]))
            return stratum
        }
    }
}
