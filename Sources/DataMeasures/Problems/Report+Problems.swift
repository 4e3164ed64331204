internal import DatasetReader
internal import QuorumCore

extension Report {
    /// Everything that was found and is not accepted: by severity, and then by the share of the rows that it harms.
    ///
    /// An id has at most one defect and one observation.
    var problems: [Problem] {
        let textIsAnswer = settings["text_is_the_answer"] == true
        let changes = comparison?.changes ?? []
        let groups = FindingGroup.all(
            in: checks + changes, splits: inputs.map(\.split), textIsAnswer: textIsAnswer, where: \.isOpen)
        var problems = groups.filter { cause(of: $0) == nil }.flatMap(problems)
        for group in groups {
            guard let cause = cause(of: group) else { continue }
            for repetition in self.problems(of: group) { problems.add(repetition, repeating: cause) }
        }
        let hasDuplicates = groups.contains { $0.family == .duplicates }
        let notes = checks.filter { !hasDuplicates || !$0.traits.contains(.findsDuplicates) }.compactMap(smallMatter)
        return checks.compactMap(interruption) + (problems + notes).sorted { rank($0) > rank($1) }.joinedByID
    }

    /// The problem of a check that stopped with an error.
    private func interruption(_ check: CheckResult) -> Problem? {
        guard let error = check.error else { return nil }
        let statement: Message = "\(check.id) stopped with an error: \(error)"
        let line = Problem.Line(tier: .defect, verdict: .fail, checks: [check.id], clauses: [statement])
        var problem = Problem(id: check.id, title: "A check that did not finish", line)
        problem.remedy = Message("Run the check again. If the error recurs, report it.")
        return problem
    }

    /// The check outside a group whose alarm all of the group only repeats.
    private func cause(of group: FindingGroup) -> String? {
        group.family == nil
            || group.family == .duplicates && group.checks.count == 1
                && self[check: group.checks[0].cause ?? ""]?.likeness == nil
            ? group.checks[0].cause : nil
    }

    /// Doubts about the reading lead. A failure that is not about rows, such as a leaking column, harms all of them.
    private func rank(_ problem: Problem) -> (Int, Double) {
        guard !ReadingCheck.ids.contains(problem.id) else { return (problem.severity.rank, .infinity) }
        let isDrift = self[check: problem.checks[0]]?.traits.contains(.findsDrift) == true
        return (problem.severity.rank, problem.extent?.share ?? (problem.verdict == .fail && !isDrift ? 1 : 0))
    }

    /// The defect and the observation that a group's findings make.
    private func problems(of group: FindingGroup) -> [Problem] {
        guard group.family != .copies, group.family != .duplicates else { return [problem(ofCopies: group)] }
        let id = group.checks.count > 1 ? group.family!.rawValue : group.checks[0].id
        return [group.members.filter(\.finding.isDefect), group.members.filter { !$0.finding.isDefect }]
            .filter { !$0.isEmpty }.map { problem(id, of: FindingGroup(family: group.family, members: $0)) }
    }

    /// A problem with a line for each finding.
    private func problem(_ id: String, of group: FindingGroup) -> Problem {
        let ids = group.checks.map(\.id)
        // The findings of a check that repeats another of the group add nothing.
        let members = group.members.filter { !ids.contains($0.check.cause ?? "") }
            .sorted { $0.finding.verdict > $1.finding.verdict }
        let lead = members[0]
        var problem = Problem(id: id, title: lead.check.problemTitle ?? lead.check.title, line(of: lead))
        var statements: Set<Message> = []
        problem.lines = members.filter { statements.insert($0.finding.statement).inserted }.map(line)
        problem.checks = ([lead.check.id] + ids).distinct
        problem.remarks = lead.check.caveats
        problem.quotes = quotes(of: members)
        problem.remedy = members.map(\.finding).advice
        problem.generalAdvice = lead.check.generalAdvice ?? lead.check.advice
        problem.repair = Problem.Repair(group.members.map { effectOfRepair(on: $0.finding, of: $0.check) })
        problem.acceptances = acceptances(of: group)
        return problem
    }

    func line(of member: ProblemMember) -> Problem.Line {
        let finding = member.finding
        // A change since an earlier report fails only if the gate counts it.
        let mayFail = self[check: member.check.id] != nil || gateFailures?.contains { $0.id == member.check.id } == true
        return Problem.Line(
            tier: finding.tier ?? .defect, verdict: mayFail ? finding.verdict : min(finding.verdict, .warn),
            checks: [member.check.id], splits: finding.splits, column: finding.column, extent: extent(finding),
            clauses: [finding.statement] + [finding.detail, finding.lapse(isOnly: true)].compactMap(\.self))
    }

    func acceptances(of group: FindingGroup) -> [String] {
        group.members.filter { checks.needsOwnAcceptance($0.finding, of: $0.check) }.map {
            Acceptance.line(for: $0.finding, of: $0.check.id)
        }
    }

    /// What a check that passed has found in a few rows.
    private func smallMatter(_ check: CheckResult) -> Problem? {
        guard check.verdict == .pass, check.traits.contains(.notesFewRows),
            !check.findings.contains(where: \.isAccepted)
        else { return nil }
        let members = check.findings.indices.map { ProblemMember(check: check, index: $0) }
            .filter(\.finding.size.isInRows).sorted { $0.finding.size.value > $1.finding.size.value }
        guard let lead = members.first else { return nil }
        var problem = Problem(id: check.id, title: check.title, line(of: lead))
        problem.lines = members.map(line)
        for index in problem.lines.indices { problem.lines[index].tier = .observation }
        problem.quotes = quotes(of: [lead])
        return problem
    }

    private func extent(_ finding: Finding) -> Problem.Extent? {
        guard finding.size.isInRows, finding.size.value > 0, let total = finding.size.total
        else { return nil }
        return Problem.Extent(
            rows: Int(finding.size.value), total: total, split: inputs.count > 1 ? finding.splits.first : nil)
    }
}

extension Problem.Repair {
    /// The effect on a whole whose parts have these effects.
    init(_ effects: [Self]) { self = Set(effects).count == 1 ? effects[0] : .reduces }
}

extension [Problem] {
    /// Adds a problem as a remark of its cause or, if the cause is less severe, by itself.
    fileprivate mutating func add(_ repetition: Problem, repeating cause: String) {
        guard let index = firstIndex(where: { $0.checks.contains(cause) && $0.severity >= repetition.severity }) else {
            return append(repetition)
        }
        self[index].checks = (self[index].checks + repetition.checks).distinct
        self[index].remarks.append(repetition.brief)
        self[index].acceptances += repetition.acceptances
    }

    /// Joins the problems of one id and tier, which are about different splits, in the place of the first.
    ///
    /// Copies across splits are one problem, even if they are too few for a defect in some pairs.
    fileprivate var joinedByID: [Problem] {
        var joined: [Problem] = []
        for problem in self {
            let isCopies = problem.id == ProblemFamily.copies.rawValue
            guard let index = joined.firstIndex(where: { $0.id == problem.id && (isCopies || $0.tier == problem.tier) })
            else {
                joined.append(problem)
                continue
            }
            joined[index].lines += problem.lines
            joined[index].checks = (joined[index].checks + problem.checks).distinct
            joined[index].remarks = (joined[index].remarks + problem.remarks).distinct
            joined[index].acceptances += problem.acceptances
            guard problem.tier == joined[index].tier else { continue }
            joined[index].repair = Problem.Repair([joined[index].repair, problem.repair])
        }
        return joined
    }
}
