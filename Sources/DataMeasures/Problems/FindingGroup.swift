/// A finding with the check that made it.
struct ProblemMember {
    let check: CheckResult
    let finding: Finding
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
            for finding in check.findings where isIncluded(finding) {
                let family = mayMerge ? ProblemFamily(of: finding, by: check, splits: splits) : nil
                let key = family.map { [$0.rawValue] + ($0 == .drift ? [] : finding.splits.sorted()) } ?? [check.id]
                if indices[key] == nil {
                    indices[key] = groups.count
                    groups.append(FindingGroup(family: family, members: []))
                }
                groups[indices[key]!].members.append(ProblemMember(check: check, finding: finding))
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
        let whole = members.filter { family != nil && $0.check.likeness != nil }
        guard let first = whole.first(where: { !$0.finding.isFallback }) ?? whole.first else { return [] }
        let counted = whole.filter { $0.finding.splits == first.finding.splits }
        return zip(counted, rows.newRows(of: counted)).filter { $1 > 0 }.map { ($0, $1) }
    }

    /// What the `size` of an acceptance limits. No finding of the group is larger.
    func size(_ rows: CopiedRows) -> Double {
        members.map(\.finding.size.value).reduce(Double(copies(rows).reduce(0) { $0 + $1.rows }), max)
    }
}
