internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// The rows that are scored, with their groups and slices. Both hold indices into `rows`.
struct EvaluatedRows {
    struct Slice {
        let column: String
        let value: String
        let members: [Int]
    }

    private static let usualSlices = SpeakerColumns.all + RoleNames.languages
    /// More numbers than this are divided into quarters.
    private static let maxNumbers = 10
    /// With fewer, a two-sided permutation test cannot give a p-value below 0.05.
    private static let minTestableGroups = 6

    let split: Dataset.Split
    let rows: [Int]
    /// The first of the group columns that varies.
    private(set) var groupColumn: String?
    private var groups: [String?] = []
    let details: [EvaluationOptions.RowDetails?]
    /// Each row's details, or its `metadata` in an export.
    private let fields: [JSONTree?]

    init(
        _ rows: [Int], of split: Dataset.Split, groupColumns: [String], details: [String: EvaluationOptions.RowDetails]
    ) {
        let ids = split.table["id"]
        let metadata = split.table["metadata"]
        self.details = rows.map { row in ids?.text(row).flatMap { details[$0] } }
        fields = zip(rows, self.details).map { row, own in (own?.fields ?? metadata?.text(row)).flatMap { JSONTree($0) }
        }
        self.rows = rows
        self.split = split
        groupColumn = groupColumns.first { Set(cells($0) ?? []).count > 1 }
        groups = groupColumn.flatMap(cells) ?? rows.map { _ in nil }
    }

    /// The independent units among `members`: their groups, or the rows if all are in one group.
    func units(of members: [Int]) -> [[Int]] {
        let grouped = Dictionary(grouping: members) { groups[$0] }
        return grouped.flatMap { $0.key == nil || grouped.count == 1 ? $0.value.map { [$0] } : [$0.value] }
            .sorted { $0[0] < $1[0] }
    }

    func hasTooFewGroups(among members: [Int]) -> Bool {
        Set(members.map { groups[$0] }).count < Self.minTestableGroups
    }

    func slices(chosen: [String], roles: ColumnRoles) throws -> [Slice] {
        if let unknown = chosen.first(where: { cells($0) == nil }) {
            throw DatasetError(
                "no_column", split.path ?? split.name,
                "\(option: .slice): there is no column '\(unknown)'; choose among \(sliceNames.joined(separator: ", "))"
            )
        }
        let categories = roles.groups.map(\.column) + Self.usualSlices
        var seen: Set<String> = []
        let names = (chosen + categories + roles.protected.map(\.column)).filter { seen.insert($0).inserted }
        var seenValues: Set<[String?]> = []
        let columns = names.compactMap { name -> (String, [String?])? in
            // The speaker is often the group too.
            guard let values = cells(name), seenValues.insert(values).inserted || chosen.contains(name) else {
                return nil
            }
            return (name, categories.contains(name) || name == roles.label?.column ? values : Self.binned(values))
        }
        let lengths = roles.text.flatMap { cells($0.column) }?.map { "\($0?.unicodeScalars.count ?? 0)" } ?? []
        return (columns + [("text length", Self.binned(lengths))]).flatMap { name, values in
            Dictionary(grouping: values.indices) { values[$0] ?? "(none)" }
                .filter { $0.value.count < rows.count }.sorted { $0.key < $1.key }
                .map { Slice(column: name, value: $0.key, members: $0.value) }
        }
    }

    /// A column, or one of the `fields`.
    func cells(_ name: String) -> [String?]? {
        if let column = split.table[name] { return rows.map { column.text($0).flatMap { $0.isEmpty ? nil : $0 } } }
        let values = fields.map { row in row?[name].map { $0.text ?? $0.json } }
        return values.contains { $0 != nil } ? values : nil
    }

    private var sliceNames: [String] {
        var names = Set<String>()
        for case .object(let members)? in fields { names.formUnion(members.keys) }
        return split.columnNames + names.subtracting(split.columnNames).sorted()
    }

    /// Divides many different numbers into quartiles. Other values stay as they are.
    static func binned(_ values: [String?]) -> [String?] {
        let texts = values.compactMap { $0 }
        let sorted = texts.compactMap { text in Double(text).map { (number: $0, text: text) } }.sorted { $0 < $1 }
        guard sorted.count == texts.count, Set(texts).count > maxNumbers else { return values }
        let limits = (1...3).map { sorted[$0 * sorted.count / 4].number }
        var names: [String: String] = [:]
        for bin in Dictionary(grouping: sorted, by: { value in limits.count { $0 < value.number } }).values {
            for value in bin { names[value.text] = "\(bin[0].text) to \(bin[bin.count - 1].text)" }
        }
        return values.map { $0.flatMap { names[$0] } }
    }
}
