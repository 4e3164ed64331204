internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableScans

/// The checks of the family `rules`, one for each kind of rule. A check runs only if the settings have such a rule.
enum RuleCheck: String, CaseIterable, Check {
    case required, rows, type, range, values, pattern, length, missing, unique, gaps, sql, aggregate, references

    init(_ rule: Rule) {
        self =
            switch rule.condition {
            case .required: .required
            case .rows: .rows
            case .type: .type
            case .range: .range
            case .values: .values
            case .pattern: .pattern
            case .length: .length
            case .missing: .missing
            case .unique: .unique
            case .gaps: .gaps
            case .sql: .sql
            case .aggregate: .aggregate
            case .references: .references
            }
    }

    var traits: Set<CheckTrait> { [] }

    var id: String { "rules." + rawValue }
    var approach: CheckApproach { .search }

    var advice: String { "Correct the data at its source. If it is right, change the rule." }

    var problemTitle: String { "A broken rule (\(title.lowercased()))" }

    var title: String {
        switch self {
        case .required: "Required columns"
        case .rows: "Number of rows"
        case .type: "Column types"
        case .range: "Ranges"
        case .values: "Allowed values"
        case .pattern: "Patterns"
        case .length: "Text lengths"
        case .missing: "Missing values"
        case .unique: "Unique keys"
        case .gaps: "Gaps in time"
        case .sql: "Rules across columns"
        case .aggregate: "Rules about all rows"
        case .references: "Foreign keys"
        }
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        let rules = data.settings.rules.filter { RuleCheck($0) == self }
        let groups: [[Finding]]
        var rows: (() -> [FlaggedRow])?
        var unchecked: [Rule] = []
        switch self {
        case .rows: groups = rules.compactMap { rowCount($0, data) }.map { [$0] }
        case .required:
            let columns = try RuledColumns(data)
            groups = rules.compactMap { absence($0, columns, data) }.map { [$0] }
        default:
            let scan = try RuleScan(data)
            let checked = rules.filter { !scan.splits(of: $0).isEmpty }
            guard !checked.isEmpty else { return .skipped("the data has none of the columns of these rules") }
            unchecked = rules.filter { !checked.contains($0) }
            if self == .aggregate {
                groups = try checked.flatMap { try BrokenAggregate.findings(of: $0, in: scan.splits(of: $0), data) }.map
                { [$0] }
            } else {
                (groups, rows) = try BrokenRule.findings(
                    zip(checked, try checked.mapTogether(scan.result)), of: self, data)
                rows = try rows ?? data.flaggedRows { _ in [] }
            }
        }
        let count = rules.count - unchecked.count
        let overview =
            self == .required
            ? "no column is absent of the \(Wording.count(count)) that the rules name"
            : "\(count == 1 ? "the rule holds" : "all \(Wording.count(count)) rules hold")"
        var measurement = Measurement(
            listingGroups: groups, overview: overview, exampleLimit: data.settings.exampleLimit, rows: rows)
        if !unchecked.isEmpty { measurement.caveats = [try caveat(onUnchecked: unchecked, data)] }
        return .measured(measurement)
    }

    private func caveat(onUnchecked rules: [Rule], _ data: PartitionedData) throws -> Message {
        let columns = try RuledColumns(data)
        let named = Set(rules.flatMap(\.columns)).sorted()
        let absent = named.filter { name in !data.splits.indices.contains { columns.has(name, in: $0) } }
        return "\(count: rules.count) other rule\(plural: rules.count) could not be tested, because no split has "
            + "\(names: absent.isEmpty ? named : absent)"
    }

    private func rowCount(_ rule: Rule, _ data: PartitionedData) -> Finding? {
        guard case .rows(let name, let bounds) = rule.condition else { return nil }
        let split = data.splits.first { $0.name == name }
        let count = name == nil ? data.rowCount : split?.rowCount ?? 0
        guard !bounds.contains(count) || name != nil && split == nil else { return nil }
        let isShort = Double(count) < bounds.min?.value ?? 0
        let excess = isShort ? bounds.min!.value - Double(count) : Double(count) - (bounds.max?.value ?? 0)
        let statement: Message =
            name == nil
            ? "the data has \(count: count) row\(plural: count), but should have \(bounds.wording)"
            : split == nil
                ? "there is no split '\(name!)', which line \(rule.line) names"
                : "\(name!) has \(count: count) row\(plural: count), but should have \(bounds.wording)"
        return Finding(
            verdict: .fail, splits: name.map { [$0] } ?? [],
            size: Finding.Size(excess, unit: isShort ? "rows too few" : "rows too many"), statement: statement,
            advice: "Find out whether an export was cut short or a join has multiplied rows."
        ).with(values: [
            "line": .integer(rule.line), "split": ReportValue(name), "rows": .integer(count),
        ])
    }

    /// A split without labels may lack the label and the other targets.
    private func absence(_ rule: Rule, _ columns: RuledColumns, _ data: PartitionedData) -> Finding? {
        guard case .required(let isStrict) = rule.condition else { return nil }
        let name = rule.columns[0]
        let lacking = data.splits.indices.filter { !columns.has(name, in: $0) }
        let isEverywhere = lacking.count == data.splits.count
        let targets = [data.roles.label?.column] + data.schema.targetColumns + data.schema.target.map(\.source)
        let isWithheld = targets.contains(name) && !lacking.contains(data.trainingSplit) && !isStrict
        guard !lacking.isEmpty, !isWithheld else { return nil }
        let verdict = Verdict(fails: (isStrict || isEverywhere) && !rule.onlyWarns, warns: true)
        let unnamed = data.splits[lacking[0]].columnNames.filter { !columns.names.contains($0) }
        let hint = Suggestion.nearest(to: name, among: unnamed).map { Message(" (it has '\($0)')") } ?? ""
        let splits = Message(series: lacking.map { Message(verbatim: data.splits[$0].name) })
        return data.finding(
            verdict, .whole, in: lacking, column: name,
            statement: isEverywhere
                ? "the data has no column '\(name)', which line \(rule.line) names\(hint)"
                : "\(splits) \(lacking.count == 1 ? "has" : "have") no column '\(name)', which line \(rule.line) names\(hint)",
            advice: "Restore the column, or correct its name in the settings. If it may be absent, set required: false."
        ).with(values: ["line": .integer(rule.line)])
    }
}
