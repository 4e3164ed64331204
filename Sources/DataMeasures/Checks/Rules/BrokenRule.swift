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

    private static let maxQuotedLength = 40

    private let rule: Rule
    private let result: RuleScan.Result
    private let data: PartitionedData

    /// One symptom for each rule that is broken or could not be tested.
    static func symptoms(
        _ results: some Sequence<(Rule, RuleScan.Result)>, of check: RuleCheck, _ data: PartitionedData
    ) throws -> [Symptom] {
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
        return all.compactMap(\.untested) + zip(broken, remedies).map { $0.symptom(examples, advice: $1 ?? advice) }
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
    private var subject: String { rule.name.map { "the rule '\($0)'" } ?? Wording.list(rule.columns) }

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

    private func symptom(_ examples: [RowAddress: Example], advice: String) -> Symptom {
        func value(_ row: RowAddress) -> String {
            let cells = rule.columns.map { examples[row]!.cells[$0] ?? "" }
            return cells.count == 1
                ? cells[0] : zip(rule.columns, cells).map { "\($0) = \($1)" }.joined(separator: ", ")
        }
        let splits = splits
        let reason = FlaggedRow.Reason(kind ?? RuleCheck(rule).rawValue, column: column)
        let counts = splits.map { result.counts[$0].rows }
        let first = value(shown[0])
        let quoted = "'" + (first.count > Self.maxQuotedLength ? first.prefix(Self.maxQuotedLength) + "…" : first) + "'"
        let isString = RuleCheck(rule) == .type && examples[shown[0]]!.strings.contains(rule.columns[0])
        let isByShare = RuleCheck(rule) == .missing
        return Symptom(
            kind: reason.kind, verdict: verdict,
            summary: summary(example: quoted + (isString ? ", which is stored as a string" : "")), advice: advice,
            columns: rule.columns,
            values: .init(["line": .integer(rule.line), "rows": .integer(counts.reduce(0, +))]),
            examples: shown.map { row in
                ReportValue(
                    examples[row]!.location.filter { $0.name != "text" && $0.name != "label" },
                    adding: ["rule": .text(rule.name ?? column!), "value": .text(value(row))])
            },
            rows: result.rows.map { list in { list(reason).filter { !isByShare || splits.contains($0.split) } } },
            findings: zip(splits, counts).map { split, rows in
                var finding = data.finding(verdict, rows: rows, in: [split], column: column, kind: kind)
                finding.requiresKind = column == nil
                return finding
            })
    }

    private func summary(example: String) -> String {
        let rows = splits.map { split in
            Wording.count(result.counts[split].rows, "row")
                + (data.splits.count > 1 ? " of \(data.splits[split].name)" : "")
        }.joined(separator: " and ")
        switch rule.condition {
        case .type(let type): return "\(subject) is not of the type \(type.rawValue) in \(rows), such as \(example)"
        case .range(let bounds):
            // Such a time can be past its limit although its date is not.
            let hasOffset = bounds.areTimes && example.drop { $0 != ":" }.contains { $0 == "+" || $0 == "-" }
            return "\(subject) is outside its allowed range (\(bounds.phrase)) in \(rows), such as \(example)"
                + (hasOffset ? "; times are compared in UTC" : "")
        case .values: return "\(subject) has a value that is not allowed in \(rows), such as \(example)"
        case .references(_, let source):
            return "\(subject) has a value that is not in \(source) in \(rows), such as \(example)"
        case .pattern(let pattern): return "\(subject) does not match \(pattern) in \(rows), such as \(example)"
        case .length(let unit, let bounds):
            return "\(subject) does not have \(bounds.phrase) \(unit.rawValue)s in \(rows)"
        case .missing(let share):
            let shares = splits.map { Wording.percent(result.counts[$0].rows, of: data.splits[$0].rowCount) }
            return "\(subject) is missing in \(rows) (\(shares.joined(separator: " and ")))"
                + (share > 0 ? ", but at most \(Wording.percent(share)) may be" : "")
        case .unique:
            let verb = rule.columns.count == 1 ? "repeats an earlier row's value" : "repeat an earlier row's values"
            return "\(Wording.list(rule.columns)) \(verb) in \(rows)"
                + (rule.columns.count == 1 ? ", such as \(example)" : "")
        case .gaps(let longest):
            let count = result.counts.reduce(0) { $0 + $1.rows }
            let length = result.counts.map(\.longest).max()!
            return
                "'\(rule.columns[0])' has \(Wording.count(count, "gap")) of more than \(longest.text); the longest is "
                + (longest.isTime ? Self.duration(length) : "\(Float(length))")
        case .sql, .required, .rows, .aggregate: return "\(subject) is false in \(rows)"
        }
    }

    /// Returns one advice for all broken rules of a check, which names their lines.
    private static func advice(for rules: [Rule], of check: RuleCheck) -> String {
        guard check != .gaps else { return "Find out whether rows were lost, or nothing was recorded at these times." }
        return "Correct the rows at their source, or drop them when you clean (\(option: .drop, "rules")). If they are "
            + "right, change the \(rules.count == 1 ? "rule" : "rules") in \(lines(of: rules))."
    }

    /// Such as "line 7 of the settings" or "lines 7 and 9 of the settings".
    private static func lines(of rules: [Rule]) -> String {
        let numbers = Set(rules.map(\.line)).sorted().map(String.init)
        return "\(numbers.count == 1 ? "line" : "lines") \(Wording.series(numbers)) of the settings"
    }

    /// Returns how to change the settings if the fault is more likely theirs than the rows', and otherwise nil.
    ///
    /// `quorum init` of 1.1.0 wrote such rules for data that satisfied them in that release. Its files state no version.
    private func remedyInSettings(_ examples: [RowAddress: Example]) -> String? {
        let origin = data.settings.declared?.version == nil ? " (quorum init wrote such rules in 1.1.0)" : ""
        if let requirement = data.settings.rules.requirement(behind: rule), rule.columns[0] == data.labelColumn,
            case let unlabeled = splits.filter({ !data.hasLabels($0) }), unlabeled == splits
        {
            return
                "If the labels of \(Wording.series(unlabeled.map { data.splits[$0].name })) are withheld on purpose, "
                + "remove 'required: true' from \(Self.lines(of: [requirement]))\(origin). Otherwise restore them."
        }
        let types = shown.map { examples[$0]!.fittingTypes[rule.columns[0]] }
        guard !types.contains(nil), let type = types.contains(.category) ? .category : types[0] else { return nil }
        return "The values of \(subject) fit the type, but the way they are stored or written does not. If that is "
            + "intended, write 'type: \(type.rawValue)' in \(Self.lines(of: [rule]))\(origin). Otherwise correct them "
            + "at their source."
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
    private var untested: Symptom? {
        let unreadable = result.counts.reduce(0) { $0 + $1.unreadable }
        guard unreadable > 0 || result.counts.contains(where: { $0.abandoned > 0 }) else { return nil }
        var finding = data.finding(.fail, .whole, column: column ?? rule.name, kind: Self.untestedKind)
        finding.requiresKind = true
        let problem =
            unreadable > 0
            ? "\(Wording.count(unreadable, "cell")) of '\(rule.columns[0])' cannot be read as the times that it is about"
            : "it takes too much work on these cells"
        return Symptom(
            kind: Self.untestedKind, verdict: .fail,
            summary: "the rule in line \(rule.line) could not be tested: \(problem)",
            advice: unreadable > 0
                ? "Give a duration such as '1 day' for dates, and a plain number for a column of numbers."
                : "Simplify the rule. In a pattern, avoid repeating what is itself repeated, as (a+)+ does.",
            columns: rule.columns, values: .init(["line": .integer(rule.line)]), findings: [finding])
    }

    static let untestedKind = "untested"

    private static func duration(_ seconds: Double) -> String {
        let units: [(name: String, seconds: Double)] = [("day", 86_400), ("hour", 3600), ("minute", 60)]
        let unit = units.first { seconds >= 2 * $0.seconds } ?? ("second", 1)
        let amount = seconds / unit.seconds
        return Wording.decimal(amount, amount == amount.rounded() ? 0 : 1) + " \(unit.name)s"
    }
}
