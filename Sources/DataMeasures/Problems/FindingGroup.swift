internal import DatasetReader

/// A finding with the check that made it.
struct ProblemMember {
    let check: CheckResult
    /// The finding's position among those of its check.
    let index: Int

    var finding: Finding { check.findings[index] }
}

/// The findings that form one problem.
struct FindingGroup {
    /// Nil if they are those of one check.
    let family: ProblemFamily?
    /// In the order of the checks, in which the stricter comparisons come first.
    var members: [ProblemMember]

    /// - Parameter textIsAnswer: Whether the texts are transcripts. Equal ones are then no copies.
    static func all(in checks: [CheckResult], splits: [String], textIsAnswer: Bool, where isIncluded: (Finding) -> Bool)
        -> [FindingGroup]
    {
        var groups: [FindingGroup] = []
        var indices: [[String]: Int] = [:]
        for check in checks {
            let mayMerge = !textIsAnswer || check.traits.contains(.readsRecordings)
            for (index, finding) in check.findings.enumerated() where isIncluded(finding) {
                let family = mayMerge ? ProblemFamily(of: finding, by: check, splits: splits) : nil
                let key = family.map { [$0.rawValue] + ($0 == .drift ? [] : finding.splits.sorted()) } ?? [check.id]
                if indices[key] == nil {
                    indices[key] = groups.count
                    groups.append(FindingGroup(family: family, members: []))
                }
                groups[indices[key]!].members.append(ProblemMember(check: check, index: index))
            }
        }
        return groups
    }

    var verdict: Verdict { members.map(\.finding.verdict).max()! }

    var checks: [CheckResult] {
        var seen: Set<String> = []
        return members.map(\.check).filter { seen.insert($0.id).inserted }
    }

    /// The findings about whole rows of the split that would lose them, with the number of rows that each adds.
    func copies(_ rows: CopiedRows) -> [(member: ProblemMember, rows: Int)] {
        Self.copies(among: members.filter { family != nil && $0.check.likeness != nil }, rows)
    }

    /// - Parameter whole: Findings about whole rows.
    static func copies(among whole: [ProblemMember], _ rows: CopiedRows) -> [(member: ProblemMember, rows: Int)] {
        guard let first = whole.first(where: { !$0.finding.isFallback }) ?? whole.first else { return [] }
        let counted = whole.filter { $0.finding.splits == first.finding.splits }
        return zip(counted, rows.newRows(of: counted)).filter { $1 > 0 }.map { ($0, $1) }
    }

    /// What the `size` of an acceptance limits. No finding of the group is larger.
    func size(_ rows: CopiedRows) -> Double {
        members.map(\.finding.size.value).reduce(Double(copies(rows).reduce(0) { $0 + $1.rows }), max)
    }
}

extension [CheckResult] {
    /// The groups of all findings that raise an alarm, whether or not they are accepted.
    func alarmGroups(in data: some MeasurementContext) -> [FindingGroup] {
        FindingGroup.all(in: self, splits: data.outline.splits.map(\.name), textIsAnswer: data.roles.textIsAnswer) {
            $0.verdict > .pass
        }
    }

    subscript(member: ProblemMember) -> Finding {
        get { first { $0.id == member.check.id }!.findings[member.index] }
        set { self[firstIndex { $0.id == member.check.id }!].findings[member.index] = newValue }
    }
}
