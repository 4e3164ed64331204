extension Report {
    /// Everything that is wrong and not accepted: by severity, and then by the share of the rows that it harms.
    var problems: [Problem] {
        let textIsAnswer = settings["text_is_the_answer"] == true
        let changes = comparison?.changes ?? []
        let groups = FindingGroup.all(
            in: checks + changes, splits: inputs.map(\.split), textIsAnswer: textIsAnswer, where: \.isOpen)
        var problems = groups.filter { cause(of: $0) == nil }.map(problem)
        for group in groups {
            guard let cause = cause(of: group) else { continue }
            let own = problem(group)
            guard let index = problems.firstIndex(where: { $0.checks.contains(cause) && $0.severity >= own.severity })
            else {
                problems.append(own)
                continue
            }
            problems[index].checks += own.checks.filter { !problems[index].checks.contains($0) }
            problems[index].details.append(own.statement)
            problems[index].acceptances += own.acceptances
        }
        let hasDuplicates = groups.contains { $0.family == .duplicates }
        let notes = checks.filter { !hasDuplicates || !$0.traits.contains(.findsDuplicates) }.compactMap(smallMatter)
        return checks.compactMap(interruption) + (problems + notes).sorted { rank($0) > rank($1) }
    }

    /// The problem of a check that stopped with an error.
    private func interruption(_ check: CheckResult) -> Problem? {
        guard check.error != nil else { return nil }
        return Problem(
            id: check.id, title: "A check that did not finish", severity: .fail, checks: [check.id], splits: [],
            extent: nil, statement: check.summary + ".", quotes: [], advice: check.advice, repair: .leaves,
            acceptances: [])
    }

    /// The check outside a group whose alarm all of the group only repeats.
    private func cause(of group: FindingGroup) -> String? {
        group.family == nil
            || group.family == .duplicates && group.checks.count == 1
                && self[check: group.checks[0].cause ?? ""]?.likeness == nil
            ? group.checks[0].cause : nil
    }

    /// Doubts about the reading lead. A failure that is not about rows, such as a leaking column, harms all of them.
    private func rank(_ problem: Problem) -> (Problem.Severity, Double) {
        guard !ReadingCheck.ids.contains(problem.id) else { return (problem.severity, .infinity) }
        let isDrift = self[check: problem.checks[0]]?.traits.contains(.findsDrift) == true
        return (problem.severity, problem.extent?.share ?? (problem.severity == .fail && !isDrift ? 1 : 0))
    }

    private func severity(of member: ProblemMember) -> Problem.Severity {
        let stopsGate = gateFailures?.contains { $0.id == member.check.id } == true
        // A change since an earlier report fails only if the gate counts it.
        if member.finding.verdict == .fail { return stopsGate || self[check: member.check.id] != nil ? .fail : .warn }
        // A few duplicates only weigh their rows a little more, and a few paraphrases occur by chance.
        let isSlight =
            (member.check.traits.contains(.findsDuplicates) || member.check.likeness == .reworded)
            && [member.finding].affect(lessThan: 0.01)
        return (member.check.isMinor || isSlight) && ranAllChecks && !stopsGate ? .minor : .warn
    }

    private func problem(_ group: FindingGroup) -> Problem {
        let copies = group.copies(copiedRows)
        let severity = group.members.map(severity).max()!
        let worst = group.members.filter { self.severity(of: $0) == severity }
        let lead =
            copies.max { $0.rows < $1.rows }?.member
            ?? worst.filter { $0.check.id == worst[0].check.id }.max { prominence($0) < prominence($1) }!
        let others = group.checks.filter { $0.id != lead.check.id }
        let isAboutRows = group.family == .copies || group.family == .duplicates
        var problem = Problem(
            id: others.isEmpty ? lead.check.id : group.family!.rawValue,
            title: lead.check.problemTitle ?? lead.check.title, severity: severity,
            checks: [lead.check.id] + others.map(\.id), splits: lead.finding.splits, extent: extent(lead.finding),
            statement: sentence(
                lead.check.findings.allSatisfy { $0.standing == nil }
                    ? lead.check.statement ?? lead.check.summary : lead.check.summary),
            quotes: quotes(
                from: lead.check.examples + [copiedRows.example(of: lead)].compactMap(\.self),
                in: isAboutRows ? lead.finding.splits : []),
            advice: lead.check.advice, repair: repair(of: group, copies),
            acceptances: group.members.filter { checks.needsOwnAcceptance($0.finding, of: $0.check) }.map {
                Acceptance.line(for: $0.finding, of: $0.check.id)
            })
        if isAboutRows {
            describeRows(of: group, copies, lead: lead, in: &problem)
        } else {
            problem.details = others.map { sentence($0.summary) }
        }
        return problem
    }

    /// The finding that its check's summary is about comes first, and then the largest.
    private func prominence(_ member: ProblemMember) -> (Int, Double) {
        let isStated = member.check.summary.split(separator: " ").contains(
            Wording.count(extent(member.finding)?.rows ?? -1)[...])
        return (isStated ? 1 : 0, extent(member.finding)?.share ?? 0)
    }

    private func describeRows(
        of group: FindingGroup, _ copies: [(member: ProblemMember, rows: Int)], lead: ProblemMember,
        in problem: inout Problem
    ) {
        let splits = lead.finding.splits
        let rows = copies.isEmpty ? Int(lead.finding.size.value) : copies.reduce(0) { $0 + $1.rows }
        let total = inputs.first { $0.split == splits[0] }!.rows
        if !copies.isEmpty {
            problem.id = group.family!.rawValue
            problem.title = group.family == .copies ? "Copies across splits" : "Duplicates"
        }
        let whole = Finding(
            verdict: group.verdict, splits: splits, size: .init(rows: Int(group.size(copiedRows)), of: total))
        if problem.id != lead.check.id { problem.acceptances = [Acceptance.line(for: whole, of: problem.id)] }
        // A check's own words are the most precise, if they are about this problem alone.
        let hasOtherSplits = lead.check.findings.contains {
            ($0.verdict > .pass || lead.check.likeness == .reworded) && Set($0.splits) != Set(splits)
        }
        if copies.count > 1 || hasOtherSplits {
            let place = splits.count > 1 ? "in \(splits[1])" : "in an earlier row"
            let fault = copies.isEmpty ? "a part that is also" : "a copy"
            problem.extent = Problem.Extent(rows: rows, total: total, split: inputs.count > 1 ? splits[0] : nil)
            problem.statement =
                "\(Wording.count(rows)) of the \(Wording.count(total)) \(inputs.count > 1 ? splits[0] + " " : "")rows \(rows == 1 ? "has" : "have") \(fault) \(place)."
            if !copies.isEmpty {
                problem.details = [Wording.series(copies.map { $0.member.check.likeness!.phrase(rows: $0.rows) }) + "."]
                problem.details += copies.compactMap { $0.member.check.details[splits[0]] }.map(sentence)
            }
            problem.advice =
                splits.count > 1
                ? "A model would look better on \(splits[0]) than it is. Remove these rows from it, or keep copies in one split."
                : "Keep one row of each group, unless their differences matter."
            problem.details += Set(group.members.compactMap { $0.finding.lapse(of: "This") }).sorted().prefix(1).map {
                $0 + "."
            }
        }
        problem.details += group.members.filter {
            $0.check.likeness == nil && $0.check.id != lead.check.id
                && !Measures.explains(rows, of: Int($0.finding.size.value))
        }.prefix(1).map {
            "\(Wording.count(Int($0.finding.size.value), "row")) of \($0.finding.splits[0]) share at least a passage or a part."
        }
        let remaining = copies.filter { effectOfRepair(on: $0.member.finding, of: $0.member.check) == .leaves }
        if problem.repair == .reduces, group.members.contains(where: { $0.check.repair == .reduces }) {
            problem.details.append("Cleaning keeps the rows that differ as stored, such as in another column.")
        } else if problem.repair == .reduces, remaining.isEmpty {
            problem.details.append("After cleaning, rows that share only a passage or a part may remain.")
        } else if problem.repair == .reduces {
            problem.details.append(
                "After cleaning, these remain: "
                    + Wording.series(remaining.map { $0.member.check.likeness!.phrase(rows: $0.rows) }) + ".")
        }
    }

    private func repair(of group: FindingGroup, _ copies: [(member: ProblemMember, rows: Int)]) -> Problem.Repair {
        let rows = copies.reduce(0) { $0 + $1.rows }
        // Shared passages go with the copies, unless more rows have them. Shared parts are counted apart from copies.
        let further = group.members.filter {
            $0.check.likeness == nil && (!$0.check.traits.contains(.comparesTexts) || Int($0.finding.size.value) > rows)
        }
        let needed = copies.isEmpty ? group.members : copies.map(\.member) + further
        let effects = Set(needed.map { effectOfRepair(on: $0.finding, of: $0.check) })
        return effects.count == 1 ? effects.first! : .reduces
    }

    /// What a check that passed has found in a few rows.
    private func smallMatter(_ check: CheckResult) -> Problem? {
        guard check.verdict == .pass, check.traits.contains(.notesFewRows),
            !check.findings.contains(where: \.isAccepted),
            let finding = check.findings.filter(\.size.isInRows).max(by: { $0.size.value < $1.size.value })
        else { return nil }
        return Problem(
            id: check.id, title: check.title, severity: .minor, checks: [check.id], splits: finding.splits,
            extent: extent(finding),
            statement: sentence(check.statement ?? check.summary), quotes: quotes(from: check.examples),
            repair: .leaves, acceptances: [])
    }

    private func extent(_ finding: Finding) -> Problem.Extent? {
        // Spelling variants are counted by their values.
        guard finding.size.isInRows, finding.kind != "variant", finding.size.value > 0, let total = finding.size.total
        else { return nil }
        return Problem.Extent(
            rows: Int(finding.size.value), total: total, split: inputs.count > 1 ? finding.splits.first : nil)
    }

    /// The names of splits and checks keep their case.
    private func sentence(_ summary: String) -> String {
        let first = summary.prefix { $0 != " " && $0 != ":" }
        let isName = inputs.contains { $0.split == first } || first.contains(".")
        return (isName ? summary : summary.prefix(1).uppercased() + summary.dropFirst()) + "."
    }
}
