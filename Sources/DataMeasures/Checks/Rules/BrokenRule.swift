internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO
internal import TableScans

/// Puts into words the rows that violate one rule.
struct BrokenRule {
    private struct Example: Codable {
        let location: [ReportValue.Member]
        /// The cells of the rules' columns, as the file has them.
        let cells: [String: String]
        /// The columns in which the file stores that cell as a string.
        let strings: Set<String>
        /// For each column whose cell breaks `type` only by how it is stored or written, a type that allows the cell.
        let fittingTypes: [String: CellType]
    }

    private let rule: Rule
    private let result: RuleScan.Result
    private let data: PartitionedData

    /// Returns a group of findings for each rule that is broken or could not be tested, and a way to list the rows.
    ///
    /// A broken rule has one finding for each split that violates it.
    static func findings(
        _ results: some Sequence<(Rule, RuleScan.Result)>, of check: RuleCheck, _ data: PartitionedData
    ) throws -> (groups: [[Finding]], rows: (() -> [FlaggedRow])?) {
        let all = results.map { BrokenRule(rule: $0, result: $1, data: data) }
        let broken = all.filter { !$0.splits.isEmpty }
        let names = Set(broken.flatMap(\.rule.columns))
        let examples = try data.lookUp(check.id + ".examples", broken.flatMap(\.shown)) { part, table, row in
            let split = part.splits[table].taking([row], name: "")
            let cells = names.compactMap { name in
                (split.originals[name] ?? RuledColumns.column(name, in: split))?.text(0).map { (name, Excerpt.of($0)) }
            }
            let strings = names.filter { split.original($0)?.storedTypes.first == .string }
            return Example(
                location: part.example(split: table, row: row), cells: Dictionary(uniqueKeysWithValues: cells),
                strings: strings,
                fittingTypes: broken.reduce(into: [:]) { $0[$1.rule.columns[0]] = $1.fittingType(in: split) })
        }
        let remedies = broken.map { $0.remedyInSettings(examples) }
        let advice = advice(for: zip(broken, remedies).filter { $1 == nil }.map(\.0.rule), of: check)
        let groups = zip(broken, remedies).map { $0.findings(examples, advice: $1 ?? advice) }
        let lists = (broken.filter { $0.verdict == .fail } + broken.filter { $0.verdict != .fail }).compactMap(\.rows)
        return (all.compactMap(\.untested).map { [$0] } + groups, lists.isEmpty ? nil : { lists.flatMap { $0() } })
    }

    /// The splits that violate the rule.
    private var splits: [Int] {
        guard result.counts.allSatisfy({ $0.abandoned == 0 }) else { return [] }
        return result.counts.indices.filter { split in
            guard case .missing(let share) = rule.condition else { return result.counts[split].rows > 0 }
            return result.counts[split].rows > 0
                && Double(result.counts[split].rows) / Double(data.splits[split].rowCount) > share
        }
    }

    private var shown: [RowAddress] { splits.flatMap { result.counts[$0].first.sorted } }
    private var verdict: Verdict { rule.onlyWarns ? .warn : .fail }
    private var subject: Message { rule.name.map { Message("the rule '\($0)'") } ?? "\(names: rule.columns)" }
    private var columnList: ReportValue { .list(rule.columns.map { .text($0) }) }

    /// A rule across columns goes by its name, and the others by their columns.
    private var column: String? {
        switch rule.condition {
        case .sql: nil
        case .gaps: rule.columns[0]
        default: rule.columns.joined(separator: ", ")
        }
    }

    private var kind: String? {
        if case .length(.word, _) = rule.condition { "words" } else { rule.name }
    }

    private var reason: FlaggedRow.Reason { FlaggedRow.Reason(kind ?? RuleCheck(rule).rawValue, column: column) }

    /// Lists the rows, on one machine. A split that has few enough missing cells lists none.
    private var rows: (() -> [FlaggedRow])? {
        let (splits, reason, isByShare) = (splits, reason, RuleCheck(rule) == .missing)
        return result.rows.map { list in { list(reason).filter { !isByShare || splits.contains($0.split) } } }
    }

    private func findings(_ examples: [RowAddress: Example], advice: Message) -> [Finding] {
        splits.map { split in
            let shown = result.counts[split].first.sorted.map { examples[$0]! }
            var finding = data.finding(
                verdict, rows: result.counts[split].rows, in: [split], column: column, kind: kind,
                statement: statement(in: split, example: shown[0]), advice: advice)
            finding.requiresKind = column == nil
            // Such a time can be past its limit although its date is not.
            if case .range(let bounds) = rule.condition, bounds.areTimes,
                value(of: shown[0]).drop(while: { $0 != ":" }).contains(where: { $0 == "+" || $0 == "-" })
            {
                finding.detail = Message("times are compared in UTC")
            }
            return finding.with(
                examples: shown.prefix(data.settings.exampleLimit).map(reported),
                values: ["line": .integer(rule.line), "columns": columnList])
        }
    }

    /// Returns the cell that breaks the rule, or the cells with their columns if there are several.
    private func value(of example: Example) -> String {
        let cells = rule.columns.map { example.cells[$0] ?? "" }
        return cells.count == 1 ? cells[0] : zip(rule.columns, cells).map { "\($0) = \($1)" }.joined(separator: ", ")
    }

    private func reported(_ example: Example) -> ReportValue {
        ReportValue(
            example.location.filter { $0.name != "text" && $0.name != "label" },
            adding: ["rule": .text(rule.name ?? column!), "value": .text(value(of: example))]
        ).adding(rule.columns.count == 1 ? [.init(name: "column", value: .text(rule.columns[0]))] : [])
    }

    private func statement(in split: Int, example: Example) -> Message {
        let rows = result.counts[split].rows
        let place: Message = data.splits.count > 1 ? " of \(data.splits[split].name)" : ""
        let cell = value(of: example)
        switch rule.condition {
        case .type(let type) where example.strings.contains(rule.columns[0]):
            return
                "\(subject) is not of the type \(type.rawValue) in \(count: rows) row\(plural: rows)\(place), such as "
                + "'\(subject: cell)', which is stored as a string"
        case .type(let type):
            return
                "\(subject) is not of the type \(type.rawValue) in \(count: rows) row\(plural: rows)\(place), such as "
                + "'\(subject: cell)'"
        case .range(let bounds):
            return "\(subject) is outside its allowed range (\(bounds.wording)) in \(count: rows) row\(plural: rows)"
                + "\(place), such as '\(subject: cell)'"
        case .values:
            return "\(subject) has a value that is not allowed in \(count: rows) row\(plural: rows)\(place), such as "
                + "'\(subject: cell)'"
        case .references(_, let source):
            return
                "\(subject) has a value that is not in \(source) in \(count: rows) row\(plural: rows)\(place), such as "
                + "'\(subject: cell)'"
        case .pattern(let pattern):
            return "\(subject) does not match \(pattern) in \(count: rows) row\(plural: rows)\(place), such as "
                + "'\(subject: cell)'"
        case .length(.character, let bounds):
            return "\(subject) should have \(bounds.wording) characters, but does not in \(count: rows) "
                + "row\(plural: rows)\(place)"
        case .length(.word, let bounds):
            return "\(subject) should have \(bounds.wording) words, but does not in \(count: rows) "
                + "row\(plural: rows)\(place)"
        case .missing(let share) where share > 0:
            return "\(subject) is missing in \(count: rows) row\(plural: rows)\(place) "
                + "(\(percent: rows, of: data.splits[split].rowCount)), but at most \(percent: share) may be"
        case .missing:
            return "\(subject) is missing in \(count: rows) row\(plural: rows)\(place) "
                + "(\(percent: rows, of: data.splits[split].rowCount))"
        case .unique where rule.columns.count == 1:
            return "'\(rule.columns[0])' repeats an earlier row's value in \(count: rows) row\(plural: rows)\(place), "
                + "such as '\(subject: cell)'"
        case .unique:
            return "\(names: rule.columns) repeat an earlier row's values in \(count: rows) row\(plural: rows)\(place)"
        case .gaps(let longest):
            let length = result.counts[split].longest
            let span = longest.isTime ? Self.duration(length) : Message(verbatim: "\(Float(length))")
            return
                "'\(rule.columns[0])'\(place) has \(count: rows) gap\(plural: rows) of more than \(longest.text); the "
                + "longest is \(span)"
        case .sql, .required, .rows, .aggregate:
            return "\(subject) is false in \(count: rows) row\(plural: rows)\(place)"
        }
    }

    /// Returns one advice for all broken rules of a check, which names their lines.
    private static func advice(for rules: [Rule], of check: RuleCheck) -> Message {
        guard check != .gaps else { return "Find out whether rows were lost, or nothing was recorded at these times." }
        let lines = Set(rules.map(\.line)).sorted().map { Message(verbatim: String($0)) }
        return "Correct the rows at their source, or drop them when you clean (\(option: .drop, "rules")). If they are "
            + "right, change the rule\(plural: rules.count) in line\(plural: lines.count) \(Message(series: lines)) of the "
            + "settings."
    }

    /// Returns how to change the settings if the fault is more likely theirs than the rows', and otherwise nil.
    ///
    /// `quorum init` of 1.1.0 wrote such rules for data that satisfied them in that release. Its files state no version.
    private func remedyInSettings(_ examples: [RowAddress: Example]) -> Message? {
        let origin: Message = data.settings.declared?.version == nil ? " (quorum init wrote such rules in 1.1.0)" : ""
        if let requirement = data.settings.rules.requirement(behind: rule), rule.columns[0] == data.labelColumn,
            case let unlabeled = splits.filter({ !data.hasLabels($0) }), unlabeled == splits
        {
            let names = Message(series: unlabeled.map { Message(verbatim: data.splits[$0].name) })
            return Message(
                "If the labels of \(names) are withheld on purpose, remove 'required: true' from line "
                    + "\(requirement.line) of the settings\(origin). Otherwise restore them.")
        }
        let types = shown.map { examples[$0]!.fittingTypes[rule.columns[0]] }
        guard !types.contains(nil), let type = types.contains(.category) ? .category : types[0] else { return nil }
        return "The values of \(subject) fit the type, but the way they are stored or written does not. If that is "
            + "intended, write 'type: \(type.rawValue)' in line \(rule.line) of the settings\(origin). Otherwise "
            + "correct them at their source."
    }

    /// Returns a type that allows a split's first cell, if the cell's plain text would satisfy this rule about its type.
    private func fittingType(in split: Dataset.Split) -> CellType? {
        guard case .type = rule.condition, let name = rule.columns.first,
            let text = RuledColumns.column(name, in: split)?.text(0), let reading = [rule].reading(of: name)
        else { return nil }
        let plain = Cells(Column(name: name, storage: .utf8(UTF8Column([text]))), as: reading)
        guard Violations(of: rule, in: [(plain, false)], isTyped: true).rows.isEmpty else { return nil }
        return split.original(name)?.storedTypes.first == .nested && reading == .text ? .text : .category
    }

    /// A rule that could not be tested is broken, whatever its severity.
    private var untested: Finding? {
        let unreadable = result.counts.reduce(0) { $0 + $1.unreadable }
        guard unreadable > 0 || result.counts.contains(where: { $0.abandoned > 0 }) else { return nil }
        var finding = data.finding(
            .fail, .whole, column: column ?? rule.name, kind: Self.untestedKind,
            statement: unreadable > 0
                ? "the rule in line \(rule.line) could not be tested: \(count: unreadable) cell\(plural: unreadable) of "
                    + "'\(rule.columns[0])' cannot be read as times"
                : "the rule in line \(rule.line) could not be tested: it takes too much work on these cells",
            advice: unreadable > 0
                ? "Give a duration such as '1 day' for dates, and a plain number for a column of numbers."
                : "Simplify the rule. In a pattern, avoid repeating what is itself repeated, as (a+)+ does.")
        finding.requiresKind = true
        return finding.with(values: ["line": .integer(rule.line), "columns": columnList])
    }

    static let untestedKind = "untested"

    private static func duration(_ seconds: Double) -> Message {
        let (minute, hour, day) = (60.0, 3600.0, 86_400.0)
        let unit = [day, hour, minute].first { seconds >= 2 * $0 } ?? 1
        let amount = seconds / unit
        let places = amount == amount.rounded() ? 0 : 1
        switch unit {
        case day: return "\(decimal: amount, places) days"
        case hour: return "\(decimal: amount, places) hours"
        case minute: return "\(decimal: amount, places) minutes"
        default: return "\(decimal: amount, places) seconds"
        }
    }
}
