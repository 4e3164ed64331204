internal import DatasetReader
internal import MapReduce
internal import TableIO

/// How statistics treat a column. This is decided over all of its rows.
enum FeatureKind: Equatable {
    case numbers
    /// `count` is the number of distinct values.
    case categories(count: Int)

    /// Up to this many distinct values are categories, however few rows there are.
    static let alwaysCategorical = 20

    /// Text is categorical if it has few distinct values, or at most one for every 20 rows.
    static func isCategorical(distinct: Int, rows: Int) -> Bool {
        distinct <= alwaysCategorical || distinct * 20 <= rows
    }
}

extension PartitionedData {
    /// The feature columns that all of the tables have, with their kinds, in column order.
    ///
    /// Text, identifier, time, group, split and metadata columns are excluded, and so is the label unless asked for.
    ///
    /// - Parameter tables: Indices into the splits; one more than the last for the reference.
    func featureKinds(in tables: [Int], label: Bool) throws -> [(name: String, kind: FeatureKind)] {
        let unused =
            [roles.id, roles.text, roles.answer, roles.time, roles.split] + roles.groups + roles.otherIDs
            + (label ? [] : [roles.label])
        let excluded = Set(unused.compactMap { $0?.column })
        let names = outline.tables[tables[0]].columnNames.filter { name in
            !excluded.contains(name) && isFeature(name) && !roles.isProbability(name) && !roles.containsLabel(name)
                && tables.allSatisfy { outline.type(of: name, in: $0) != nil }
        }
        if !tables.contains(splits.count) {
            try encodeInParallel(try names.filter { name in try parts.job.isLocal && !areNumbers(name, in: tables[0]) })
        }
        return try names.mapTogether { name in try featureKind(name, in: tables).map { (name, $0) } }.compactMap { $0 }
    }

    /// The kind of a column that all of the tables have. Nil for free text, dates and binary columns.
    func featureKind(_ name: String, in tables: [Int]) throws -> FeatureKind? {
        let types = tables.map { outline.type(of: name, in: $0)! }
        guard !types.contains(.binary) else { return nil }
        if !types.contains(.bool), try tables.mapTogether({ try areNumbers(name, in: $0) }).allSatisfy({ $0 }) {
            return .numbers
        }
        let count = try distinctCount(name, in: tables)
        let rows = tables.reduce(0) { $0 + outline.tables[$1].rowCount }
        return FeatureKind.isCategorical(distinct: count, rows: rows) ? .categories(count: count) : nil
    }

    /// Whether `Column.asNumbers()` succeeds on all rows of a table's column.
    func areNumbers(_ name: String, in table: Int) throws -> Bool {
        guard outline.type(of: name, in: table) == .utf8 else { return outline.type(of: name, in: table) != .binary }
        return try parts.reduce("parts_with_text.\(table).\(name)") {
            $0.input[table: table].table[name]!.isText ? 1 : 0
        }.get() == 0
    }

    /// The distinct values of a column that all of the tables have, counted by table in the order of `tables`.
    ///
    /// Unlike `valueCounts(_:)`, this can include the reference.
    func valueCounts(_ name: String, in tables: [Int]) -> Partitioned<ValueCounts> {
        parts.map { part in ValueCounts(ValueCodes(tables.map { part.input[table: $0].table[name]! })) }
            .shuffledByValue(
                "values_in.\(tables.map(String.init).joined(separator: "+")).\(name)", tables: tables.count)
    }

    private func distinctCount(_ name: String, in tables: [Int]) throws -> Int {
        let operation = "distinct.\(tables.map(String.init).joined(separator: "+")).\(name)"
        guard hasColumn(name), !tables.contains(splits.count) else {
            return try valueCounts(name, in: tables).reduce(operation) { $0.count }.get()
        }
        return try valueCounts(name).reduce(operation) { values in
            (0..<values.count).count { code in tables.contains { values.counts[$0][code] > 0 } }
        }.get()
    }
}
