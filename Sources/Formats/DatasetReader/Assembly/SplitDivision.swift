internal import MapReduce
internal import QuorumCore
internal import TableIO

/// Divides the rows of one table into splits.
struct SplitDivision: Codable {
    enum Rule: Codable {
        /// By a column's values, with the split that each stands for. Rows without a value form the split `none`.
        case values(column: String, names: [String: String])
        /// By the folders in the paths of a manifest's recordings.
        case folders(column: String)
    }

    /// The rows that one part has of one file and one split.
    private struct Run: BitwiseCopyable {
        /// The ordinals of the first and last row in the undivided table.
        let first: Int
        let last: Int
        let count: Int
    }

    private struct Runs: Mergeable {
        var all = Packed<Run>()

        mutating func merge(_ other: Runs) { all.elements += other.all.elements }
    }

    private let rule: Rule
    private let names: [String]
    /// The rows of each split, in order.
    private let runs: [Packed<Run>]

    var rowCounts: [Int] { runs.map { $0.elements.reduce(0) { $0 + $1.count } } }

    /// Whether parts interleave, so that the rows of a split are not in the order of the undivided table.
    var reorders: Bool { runs.contains { zip($0.elements, $0.elements.dropFirst()).contains { $0.last > $1.first } } }

    /// Returns nil if the rule is by folders, unless every folder names a split and there are at least two.
    ///
    /// - Throws: if the values are not valid split names.
    init?(_ rule: Rule, in tables: PartitionedTables) throws {
        let found = try tables.summary("division") { part -> [String?: Runs] in
            rule.rows(of: part[0].table).mapValues { Runs(all: Packed(Self.runs($0, in: part[0]))) }
        }.get()
        if case .folders = rule, found[nil] != nil || found.count < 2 { return nil }
        let names = found.keys.compactMap { $0 }
        for name in names.sorted() { try DataLayout.checkName(name, tables.shapes[0].displayPath) }
        self.rule = rule
        self.names = names.sorted(by: SplitName.precedes)
        runs = self.names.map { Packed(found[$0]!.all.elements.sorted { $0.first < $1.first }) }
    }

    /// Divides the whole table, or one part of it.
    func splits(of table: Dataset.Split) -> [Dataset.Split] {
        let rowsByName = rule.rows(of: table.table)
        return zip(names, runs).map { name, all in
            let rows = rowsByName[name] ?? []
            var split = table.taking(rows, name: name)
            guard table.origins != nil, !rows.isEmpty else { return split }
            let own = Set(Self.runs(rows, in: table).map(\.first))
            var ordinals: [Int] = []
            var start = 0
            for run in all.elements {
                if own.contains(run.first) { ordinals += start..<start + run.count }
                start += run.count
            }
            split.origins?.ordinals = ordinals
            return split
        }
    }

    /// - Precondition: `rows` is not empty.
    private static func runs(_ rows: [Int], in table: Dataset.Split) -> [Run] {
        guard let origins = table.origins else { return [Run(first: rows[0], last: rows.last!, count: rows.count)] }
        let starts = rows.indices.filter { $0 == 0 || origins.files[rows[$0]] != origins.files[rows[$0 - 1]] }
        return zip(starts, starts.dropFirst() + [rows.count]).map { start, end in
            Run(first: origins.ordinals[rows[start]], last: origins.ordinals[rows[end - 1]], count: end - start)
        }
    }
}

extension SplitDivision.Rule {
    /// - Throws: if the column has too many values.
    init(column: String, values: FewValues, in tables: PartitionedTables) throws {
        guard let values = values.values else {
            throw DatasetError(
                "bad_split", tables.shapes[0].displayPath,
                "column '\(column)' has \(try tables.distinctCount(column)) values, but a split column can have at "
                    + "most \(SplitColumn.maxSplits); name another with \(option: .split)")
        }
        self = .values(column: column, names: SplitColumn.names(values, column: column) ?? [:])
    }

    /// The rows of each split that has any. Rows in a folder that names no split are listed under nil.
    fileprivate func rows(of table: Table) -> [String?: [Int]] {
        switch self {
        case .values(let column, let names):
            let codes = ValueCodes([table[column]!])
            // Nulls come first, because their code is -1.
            let nameOfCode = ([""] + (0..<Int32(codes.count)).map(codes.value)).map { value in
                names[value] ?? (value.isEmpty ? "none" : value)
            }
            let splits = Array(Set(nameOfCode))
            let splitOfCode = nameOfCode.map { splits.firstIndex(of: $0)! }
            var rows = [[Int]](repeating: [], count: splits.count)
            for (row, code) in codes.codes[0].enumerated() { rows[splitOfCode[Int(code) + 1]].append(row) }
            return Dictionary(uniqueKeysWithValues: zip(splits, rows).filter { !$1.isEmpty }.map { (Optional($0), $1) })
        case .folders(let column):
            let paths = table[column]!
            var rows: [String?: [Int]] = [:]
            for row in 0..<paths.count {
                guard let name = paths.text(row).flatMap(SplitName.ofFolders) else { return [nil: [row]] }
                rows[name, default: []].append(row)
            }
            return rows
        }
    }
}
