internal import CoreAlgorithms
internal import DatasetReader
internal import Statistics
internal import TableIO

/// A numeric or categorical column of one or more tables, prepared for statistics.
struct Feature: Sendable {
    enum Cells: Sendable {
        /// The values of each table, with NaN for missing or non-finite cells.
        case numbers([[Double]])
        /// Codes in the byte order of their values, negative for missing cells.
        case categories(ValueCodes)
    }

    let name: String
    let cells: Cells

    /// - Parameter columns: The sampled cells of each table.
    init(sampled columns: [Column], kind: FeatureKind) {
        name = columns[0].name
        cells =
            kind == .numbers
            ? .numbers(columns.map { $0.asNumbers()!.map { $0.isFinite ? $0 : .nan } })
            : .categories(ValueCodes(columns).ordered())
    }

    /// Takes the numbers of some rows without copying their text.
    fileprivate init(_ columns: [Column], rows: [[Int]], kind: FeatureKind) {
        let sampled = zip(columns, rows).map { column, rows -> Column in
            guard kind == .numbers, let numbers = column.asNumbers(rows) else { return column.rows(rows) }
            return Column(name: column.name, storage: .float64(numbers))
        }
        self.init(sampled: sampled, kind: kind)
    }

    /// Whether the first table has more than one value.
    var isVaried: Bool {
        switch cells {
        case .numbers(let tables):
            let first = tables[0].first { !$0.isNaN }
            return tables[0].contains { !$0.isNaN && $0 != first }
        case .categories(let codes): return codes.counts(table: 0).count { $0 > 0 } > 1
        }
    }

    /// The bins of some cells, each given by its table and row.
    func binned(at places: [(Int, Int)]) -> [UInt8] {
        switch cells {
        case .numbers(let tables): BinnedFeatures.binned(places.map { tables[$0][$1] })
        case .categories(let codes): BinnedFeatures.binned(places.map { codes.codes[$0][$1] }, categories: codes.count)
        }
    }
}

extension RowSample {
    /// The features of the sampled rows, in their order.
    ///
    /// - Parameter tables: The table of each population.
    func features(_ kinds: [(name: String, kind: FeatureKind)], in tables: [Int]) -> [Feature] {
        features(kinds, in: tables) { $0 }
    }

    /// Converts each feature as soon as it is read, so that they are not all held twice.
    func features<Converted: Sendable>(
        _ kinds: [(name: String, kind: FeatureKind)], in tables: [Int], _ convert: @Sendable (Feature) -> Converted?
    ) -> [Converted] {
        let splits = tables.map { data.input[table: $0] }
        let rows = rows
        return parallelMap(kinds.count, threads: data.settings.threads) { index in
            let (name, kind) = kinds[index]
            return convert(Feature(splits.map { $0.table[name]! }, rows: rows, kind: kind))
        }.compactMap { $0 }
    }
}
