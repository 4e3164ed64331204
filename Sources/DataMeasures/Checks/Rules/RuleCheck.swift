internal import DatasetReader
internal import MapReduce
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
        let symptoms: [Symptom]
        var unchecked: [Rule] = []
        switch self {
        case .rows: symptoms = rules.compactMap { rowCount($0, data) }
        case .required:
            let columns = try RuledColumns(data)
            symptoms = rules.compactMap { absence($0, columns, data) }
        default:
            let scan = try RuleScan(data)
            let checked = rules.filter { !scan.splits(of: $0).isEmpty }
            guard !checked.isEmpty else { return .skipped("the data has none of the columns of these rules") }
            unchecked = rules.filter { !checked.contains($0) }
            if self == .aggregate {
                symptoms = try checked.flatMap { try BrokenAggregate.symptoms(of: $0, in: scan.splits(of: $0), data) }
            } else {
                symptoms = try BrokenRule.symptoms(zip(checked, try checked.mapTogether(scan.result)), of: self, data)
            }
        }
        let count = rules.count - unchecked.count
        let sound =
            self == .required
            ? "no column is absent of the \(Wording.count(count)) that the rules name"
            : "\(count == 1 ? "the rule holds" : "all \(Wording.count(count)) rules hold")"
        var measurement = Measurement(symptoms, otherwise: sound, exampleLimit: data.settings.exampleLimit)
        if !unchecked.isEmpty { measurement.summary += "; " + (try note(onUnchecked: unchecked, data)) }
        if ![.rows, .required, .aggregate].contains(self), measurement.rows == nil {
            measurement.rows = try data.flaggedRows { _ in [] }
        }
        return .measured(measurement)
    }

    private func note(onUnchecked rules: [Rule], _ data: PartitionedData) throws -> String {
        let columns = try RuledColumns(data)
        let named = Set(rules.flatMap(\.columns)).sorted()
        let absent = named.filter { name in !data.splits.indices.contains { columns.has(name, in: $0) } }
        return "\(Wording.count(rules.count, "other rule")) could not be tested, because no split has "
            + Wording.list(absent.isEmpty ? named : absent)
    }

    private func rowCount(_ rule: Rule, _ data: PartitionedData) -> Symptom? {
        guard case .rows(let name, let bounds) = rule.condition else { return nil }
        let split = data.splits.first { $0.name == name }
        let count = name == nil ? data.rowCount : split?.rowCount ?? 0
        guard !bounds.contains(count) || name != nil && split == nil else { return nil }
        let isShort = Double(count) < bounds.min?.value ?? 0
        let excess = isShort ? bounds.min!.value - Double(count) : Double(count) - (bounds.max?.value ?? 0)
        return Symptom(
            kind: rawValue, verdict: .fail,
            summary: name != nil && split == nil
                ? "there is no split '\(name!)', which line \(rule.line) names"
                : "\(name ?? "the data") has \(Wording.count(count, "row")), but should have \(bounds.phrase)",
            advice: "Find out whether an export was cut short or a join has multiplied rows.",
            values: .init(["line": .integer(rule.line), "split": ReportValue(name), "rows": .integer(count)]),
            findings: [
                Finding(
                    verdict: .fail, splits: name.map { [$0] } ?? [],
                    size: Finding.Size(excess, unit: isShort ? "rows too few" : "rows too many"))
            ])
    }

    /// A split without labels may lack the label and the other targets.
    private func absence(_ rule: Rule, _ columns: RuledColumns, _ data: PartitionedData) -> Symptom? {
        guard case .required(let isStrict) = rule.condition else { return nil }
        let name = rule.columns[0]
        let lacking = data.splits.indices.filter { !columns.has(name, in: $0) }
        let isEverywhere = lacking.count == data.splits.count
        let targets = [data.roles.label?.column] + data.schema.targetColumns + data.schema.target.map(\.source)
        let isWithheld = targets.contains(name) && !lacking.contains(data.trainingSplit) && !isStrict
        guard !lacking.isEmpty, !isWithheld else { return nil }
        let verdict = Verdict(fails: (isStrict || isEverywhere) && !rule.onlyWarns, warns: true)
        let unnamed = data.splits[lacking[0]].columnNames.filter { !columns.names.contains($0) }
        let hint = Suggestion.nearest(to: name, among: unnamed).map { " (it has '\($0)')" } ?? ""
        let subject = isEverywhere ? "the data" : lacking.map { data.splits[$0].name }.joined(separator: " and ")
        return Symptom(
            kind: rawValue, verdict: verdict,
            summary:
                "\(subject) \(isEverywhere || lacking.count == 1 ? "has" : "have") no column '\(name)', which line "
                + "\(rule.line) names" + hint,
            advice: "Restore the column. If it was renamed or may be absent, change the settings: required: false.",
            columns: [name], values: .init(["line": .integer(rule.line)]),
            findings: [data.finding(verdict, .whole, in: lacking, column: name)])
    }
}
