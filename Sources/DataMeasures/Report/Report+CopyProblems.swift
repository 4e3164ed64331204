extension Report {
    /// The problems about copies or duplicates, each with those of its checks that compare whole rows.
    package var copyProblems: [(id: String, splits: [String], checks: [String])] {
        let families: [ProblemFamily?] = [.copies, .duplicates]
        return problems.filter { families.contains(ProblemFamily(rawValue: $0.id)) }.map { problem in
            (problem.id, problem.splits, problem.checks.filter { self[check: $0]?.likeness != nil })
        }
    }
}
