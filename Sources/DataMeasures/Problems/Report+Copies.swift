internal import DatasetReader
internal import QuorumCore

/// The problems about copies across splits and duplicates within one. A row that several checks find counts once.
extension Report {
    private typealias Copies = [(member: ProblemMember, rows: Int)]

    /// The lines about copies or duplicates, each with its problem's id and the checks that compare whole rows.
    package var copyProblems: [(id: String, splits: [String], checks: [String])] {
        let families: [ProblemFamily?] = [.copies, .duplicates]
        return problems.filter { families.contains(ProblemFamily(rawValue: $0.id)) }.flatMap { problem in
            problem.lines.map { (problem.id, $0.splits, $0.checks.filter { self[check: $0]?.likeness != nil }) }
        }
    }

    /// The problem of one split or pair of splits, which has one line.
    func problem(ofCopies group: FindingGroup) -> Problem {
        let copies = group.copies(copiedRows)
        let lead =
            copies.max { $0.rows < $1.rows }?.member ?? group.members.first { $0.finding.verdict == group.verdict }!
        let line = line(of: group, copies, lead: lead)
        let isFamily = !copies.isEmpty || line.checks.count > 1
        let title = group.family == .copies ? "Copies across splits" : "Duplicates"
        var problem = Problem(
            id: isFamily ? group.family!.rawValue : lead.check.id,
            title: copies.isEmpty ? lead.check.problemTitle ?? lead.check.title : title, line)
        problem.quotes = quotes(
            from: lead.finding.examples + lead.check.examples + [copiedRows.example(of: lead)].compactMap(\.self),
            in: line.splits)
        problem.remedy = copies.count > 1 ? Self.remedy(forCopiesIn: line.splits) : lead.finding.advice
        problem.generalAdvice = lead.check.generalAdvice
        problem.repair = repair(of: group, copies)
        problem.remarks = lead.check.caveats + (problem.repair == .reduces ? [remainder(of: group, copies)] : [])
        var whole = lead.finding
        (whole.column, whole.kind, whole.size.value) = (nil, nil, group.size(copiedRows))
        problem.acceptances = isFamily ? [Acceptance.line(for: whole, of: problem.id)] : acceptances(of: group)
        return problem
    }

    private func line(of group: FindingGroup, _ copies: Copies, lead: ProblemMember) -> Problem.Line {
        var line = line(of: lead)
        line.verdict = group.verdict
        line.tier = group.members.contains(where: \.finding.isDefect) ? .defect : .observation
        line.checks = ([lead.check.id] + group.checks.map(\.id)).distinct
        let rows = copies.isEmpty ? Int(lead.finding.size.value) : copies.reduce(0) { $0 + $1.rows }
        // A check's own words are the most precise, unless other checks have found more rows.
        if copies.count > 1 {
            let total = inputs.first { $0.split == line.splits[0] }!.rows
            line.extent = Problem.Extent(rows: rows, total: total, split: inputs.count > 1 ? line.splits[0] : nil)
            let kinds = Message(series: copies.map { $0.member.check.likeness!.phrase(rows: $0.rows) })
            line.clauses =
                [statement(rows: rows, of: total, in: line.splits), kinds] + copies.compactMap(\.member.finding.detail)
                + group.members.compactMap { $0.finding.lapse(isOnly: true) }.prefix(1)
        }
        let passages = group.members.first {
            $0.check.likeness == nil && $0.check.id != lead.check.id
                && !Measures.explains(rows, of: Int($0.finding.size.value))
        }
        if let finding = passages?.finding {
            let count = Int(finding.size.value)
            line.clauses.append(
                Message(
                    "at least a passage or a part is shared by \(count: count) row\(plural: count) of \(finding.splits[0])"
                ))
        }
        return line
    }

    private func statement(rows: Int, of total: Int, in splits: [String]) -> Message {
        if splits.count > 1 {
            return "\(count: rows) of the \(count: total) \(splits[0]) rows \(rows == 1 ? "has" : "have") a copy in "
                + "\(splits[1])"
        }
        guard inputs.count > 1 else {
            return "\(count: rows) of the \(count: total) rows \(rows == 1 ? "has" : "have") a copy in an earlier row"
        }
        return "\(count: rows) of the \(count: total) \(splits[0]) rows \(rows == 1 ? "has" : "have") a copy in an "
            + "earlier row"
    }

    private static func remedy(forCopiesIn splits: [String]) -> Message {
        guard splits.count > 1 else { return "Keep one row of each group, unless their differences matter." }
        return "A model would look better on \(splits[0]) than it is. Remove either these rows or their copies, or "
            + "move both to one split."
    }

    private func repair(of group: FindingGroup, _ copies: Copies) -> Problem.Repair {
        let rows = copies.reduce(0) { $0 + $1.rows }
        // Shared passages go with the copies, unless more rows have them. Shared parts are counted apart from copies.
        let further = group.members.filter {
            $0.check.likeness == nil && (!$0.check.traits.contains(.comparesTexts) || Int($0.finding.size.value) > rows)
        }
        let needed = copies.isEmpty ? group.members : copies.map(\.member) + further
        return Problem.Repair(needed.map { effectOfRepair(on: $0.finding, of: $0.check) })
    }

    /// Says what is left if cleaning only reduces the problem.
    private func remainder(of group: FindingGroup, _ copies: Copies) -> Message {
        guard !group.members.contains(where: { $0.check.repair == .reduces }) else {
            return "cleaning keeps the rows that differ as stored, such as in another column"
        }
        let remaining = copies.filter { effectOfRepair(on: $0.member.finding, of: $0.member.check) == .leaves }
        guard !remaining.isEmpty else { return "after cleaning, rows that share only a passage or a part may remain" }
        let kinds = Message(series: remaining.map { $0.member.check.likeness!.phrase(rows: $0.rows) })
        return "after cleaning, these remain: \(kinds)"
    }
}
