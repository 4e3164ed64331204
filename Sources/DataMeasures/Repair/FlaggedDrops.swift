internal import DatasetReader
internal import QuorumCore
internal import TableScans

/// The rows that cleaning drops on request, because a check or a rule flags them.
struct FlaggedDrops {
    private var reasons: [RowAddress: String] = [:]
    /// The first check that flags each row.
    private var flaggingChecks: [RowAddress: String] = [:]
    /// For the rows that are flagged only as near duplicates, the row that must stay in place of each.
    private var keptRows: [RowAddress: RowAddress] = [:]
    private(set) var warnings: [String] = []

    init() {}

    /// Also drops these rows, which leak although no check has flagged them.
    mutating func add(_ rows: Set<RowAddress>, reason: String) {
        for row in rows {
            reasons[row] = reason
            flaggingChecks[row] = ExactOverlap().id
            keptRows[row] = nil
        }
    }

    /// Runs the checks. Their surplus rows are dropped, whether or not they are enough for an alarm.
    ///
    /// Exact duplicates are left to `CopyRule`, because their check also finds rows that differ as stored.
    ///
    /// - Parameters:
    ///   - options: They name checks, problems, families and rules.
    ///   - kept: The splits that lose no rows. What leaks into one of them is dropped from the other side.
    init(
        _ options: CleanOptions, from input: Dataset, keeping kept: [String], accepted: AcceptedFindings,
        settings: MeasureSettings
    ) throws(DatasetError) {
        let names = options.allDropped
        let (checks, rules) = try Self.resolve(names, settings)
        let forced = try Self.resolve(options.dropped, settings)
        var settings = settings
        settings.checks = checks.union(rules.map { RuleCheck($0).id })
        settings.takesSnapshot = false
        settings.triesRepair = false
        var listed: Set<String> = []
        func collect(_ check: CheckResult, _ rows: () -> [FlaggedRow]) {
            listed.insert(check.id)
            guard check.id != ExactDuplicates().id else { return }
            for row in rows() {
                let leaksIntoKept = row.reason.otherSplit.map(kept.contains) ?? false
                // The other side loses its rows instead.
                if row.reason.otherSplit != nil, !leaksIntoKept, kept.contains(input.splits[row.split].name),
                    check.likeness != nil, input.splits.contains(where: { $0.name == row.reason.otherSplit })
                {
                    continue
                }
                guard row.isSurplus || leaksIntoKept || check.traits.contains(.flagsDoubts) else { continue }
                guard checks.contains(check.id) || rules.contains(where: { $0.name == row.reason.kind }) else {
                    continue
                }
                let isForced = forced.checks.contains(check.id) || forced.rules.contains { $0.name == row.reason.kind }
                if !isForced, accepted.keeps(row.reason, in: input.splits[row.split].name, flaggedBy: check.id) {
                    continue
                }
                let detail = row.reason.column.map { "'\($0)'" } ?? row.reason.kind
                let address = RowAddress(table: row.split, ordinal: row.row)
                if let kept = row.keptRow {
                    if reasons[address] == nil { keptRows[address] = RowAddress(table: row.split, ordinal: Int(kept)) }
                } else {
                    keptRows[address] = nil
                }
                if flaggingChecks[address] == nil { flaggingChecks[address] = check.id }
                reasons[address, default: ""].append(flag: "\(check.id) (\(detail))")
            }
        }
        let report = Measures.run(input, settings: settings, progress: { _, _, _ in }, listRows: collect)
        if let error = report.incompleteness { throw error }
        for check in report.checks {
            guard !check.findings.contains(where: { $0.kind == BrokenRule.untestedKind }) else {
                throw DatasetError("untested_rule", "\(option: .drop)", "\(check.summary). Nothing was written")
            }
            warnings += check.gaps.sentences().map { "--drop \(check.id): \($0)" }
        }
        // A family is expected to have checks that list no rows.
        for name in Self.separated(names, settings).distinct where !Measures.families.contains(name) {
            let ids = Self.checkIDs(droppedAs: name)
            guard !ids.isEmpty, listed.isDisjoint(with: ids) else { continue }
            let skipped = report[check: name].flatMap { $0.verdict == .skipped ? $0.summary : nil }
            warnings.append("--drop: \(name) " + (skipped.map { "did not run: \($0)" } ?? "flags no rows"))
        }
    }

    /// Why a row is dropped, if it is.
    subscript(row: RowAddress) -> String? { reasons.isEmpty ? nil : reasons[row] }

    func check(flagging row: RowAddress) -> String? { flaggingChecks[row] }

    /// The row that stays in place of a near duplicate.
    func keptRow(for row: RowAddress) -> RowAddress? { keptRows[row] }

    /// Checks the near duplicates against a plan, which may have dropped the rows that they resemble.
    ///
    /// A near duplicate then names the copy that is kept of that row. If there is none, the near duplicate stays.
    ///
    /// - Returns: Whether anything has changed, so that the plan must be made again.
    mutating func reconcile(with outcomes: Cleaning.Outcomes) -> Bool {
        let needed = Set(keptRows.values)
        guard !needed.isEmpty else { return false }
        var dropped: [RowAddress: Cleaning.Outcome] = [:]
        outcomes.forEachRow { row, outcome in
            if outcome.to == nil, needed.contains(row.address) { dropped[row.address] = outcome }
        }
        for (row, kept) in keptRows {
            guard let outcome = dropped[kept] else { continue }
            keptRows[row] = outcome.cause?.reason == .duplicate ? outcome.kept : nil
            if keptRows[row] == nil { reasons[row] = nil }
        }
        return !dropped.isEmpty
    }

    func count(in split: Int) -> Int { reasons.keys.count { $0.table == split } }

    /// - Throws: If a name is unknown, or stands for rules that the settings lack.
    static func resolve(_ names: [String], _ settings: MeasureSettings) throws(DatasetError)
        -> (checks: Set<String>, rules: [Rule])
    {
        var checks = Set<String>()
        var rules = [Rule]()
        let runnable = Set(Measures.checkIDs + settings.rules.map { RuleCheck($0).id })
        for name in separated(names, settings) {
            let matching = checkIDs(droppedAs: name)
            let named = settings.rules.filter { $0.name == name }
            checks.formUnion(runnable.intersection(matching))
            rules += named
            let needsRule = matching.allSatisfy { id in RuleCheck.allCases.contains { $0.id == id } }
            guard named.isEmpty, needsRule, runnable.isDisjoint(with: matching) else { continue }
            let rule = Suggestion.nearest(to: name, among: settings.rules.compactMap(\.name))
            let problem: Message =
                !matching.isEmpty
                ? "nothing in '\(name)' can flag rows here; pass \(option: .settings) with such a rule"
                : rule.map { "there is no rule '\(name)'; did you mean '\($0)'?" }
                    ?? Message(verbatim: UnknownCheck(name: name).description)
            throw DatasetError("usage", "\(option: .drop)", problem)
        }
        return (checks, rules)
    }

    /// Divides lists at their commas. A rule's name may have commas.
    private static func separated(_ names: [String], _ settings: MeasureSettings) -> [String] {
        names.flatMap { name in
            settings.rules.contains { $0.name == name }
                ? [name] : name.split(separator: ",").map { String($0.drop { $0 == " " }) }
        }
    }

    /// The checks whose rows a name drops. Copies are whole rows, and not those that share a passage or a part.
    private static func checkIDs(droppedAs name: String) -> [String] {
        guard ProblemFamily(rawValue: name) == .copies else { return Measures.checkIDs(matching: name) }
        return Measures.checks.filter { $0.traits.contains(.findsCopies) && $0.likeness != nil }.map(\.id)
    }
}

extension String {
    fileprivate mutating func append(flag: String) {
        if isEmpty { self = "flagged by " + flag } else if !contains(flag) { self += ", " + flag }
    }
}
