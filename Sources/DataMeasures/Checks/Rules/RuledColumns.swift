internal import DatasetReader
internal import MapReduce
internal import TableIO
internal import TableScans

/// Which splits have the columns that rules name, and how their cells are read.
///
/// Unless a rule says so, a column's first rows decide whether it holds text, or numbers and other values.
struct RuledColumns: Sendable {
    private static let sampledRows = 1000

    private struct Evidence: Mergeable, Sendable {
        /// For each split, the number of parts that have the column.
        var presence: [Int]
        var kinds: KindCounts?
        /// The cells such as `007`.
        var codes = 0
        /// By split, how often each notation occurs in a column that the reader has rewritten.
        var notations: [String: [String: Int]] = [:]

        mutating func merge(_ other: Evidence) {
            presence.merge(other.presence)
            kinds.merge(other.kinds)
            codes += other.codes
            notations.merge(other.notations)
        }
    }

    let names: Set<String>
    private let rules: [Rule]
    /// Whether nothing but the rules will read the cells.
    private let isOnlyReader: Bool
    private let declared: [String: DeclaredColumn]
    private let evidence: [String: Evidence]

    init(_ data: PartitionedData) throws {
        rules = data.settings.rules
        isOnlyReader =
            !data.settings.takesSnapshot && data.settings.checks?.allSatisfy { $0.hasPrefix("rules.") } == true
        declared = rules.declaredColumns
        let names = Set(rules.flatMap(\.columns))
        self.names = names
        evidence = try data.parts.reduce("rules.columns") { part in
            let rows = part.splits.map { split in
                (0..<min(split.rowCount, Self.sampledRows)).filter { split.ordinal($0) < Self.sampledRows }
            }
            return Dictionary(uniqueKeysWithValues: names.map { ($0, Self.evidence($0, part.splits, rows)) })
        }.get()
    }

    func has(_ column: String, in split: Int) -> Bool { evidence[column]!.presence[split] > 0 }

    /// - Returns: Also whether the column's numbers are reals.
    func cells(_ name: String, in split: Dataset.Split) -> (cells: Cells, areReals: Bool) {
        let found = evidence[name]!
        let texts = found.kinds![.text]
        let values = found.kinds![.integer, .real, .boolean, .date, .timestamp]
        let isText = found.codes > 0 || texts > values
        let column = Self.column(name, in: split) ?? Column(nulls: split.rowCount, name: name)
        let isFloat = rules.contains { $0.columns.first == name && $0.condition == .type(.float) }
        var cells = Cells(
            isOnlyReader ? column.transient : column, original: split.originals[name],
            as: rules.reading(of: name) ?? (isText ? .text : .values))
        cells.keep(declared[name]?.values ?? [])
        cells.usualNotation = found.notations[split.name]?.max { ($0.value, $1.key) < ($1.value, $0.key) }?.key
        return (cells, isFloat || found.kinds![.real] > 0)
    }

    /// A name with dots can be a field of a column of objects.
    static func column(_ name: String, in split: Dataset.Split) -> Column? {
        split.table[name] ?? split.table.nestedField(name)
    }

    private static func evidence(_ name: String, _ splits: [Dataset.Split], _ rows: [[Int]]) -> Evidence {
        let columns = splits.map { column(name, in: $0) }
        var found = Evidence(presence: columns.map { $0 == nil ? 0 : 1 })
        for case (let column?, let rows) in zip(columns, rows) {
            let sample = column.rows(rows)
            let kinds = KindCounts(Cells(sample, as: .values))
            found.kinds.merge(kinds)
            found.codes += kinds[.text] - KindCounts(Cells(sample, as: .numbers))[.text]
        }
        for (split, rows) in zip(splits, rows) {
            guard let original = split.originals[name], let column = split.table[name] else { continue }
            for case let notation? in Cells(column.rows(rows), original: original.rows(rows), as: .numbers).notations {
                found.notations[split.name, default: [:]][notation, default: 0] += 1
            }
        }
        return found
    }
}
