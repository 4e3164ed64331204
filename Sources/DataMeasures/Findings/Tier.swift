/// Whether anybody could have meant what a check found.
enum Tier: String, Codable, Comparable, Sendable {
    /// A fact about the data that may be intended. It gets one line, and stops no run unless a gate asks for it.
    case observation
    /// Defects make the headline, the count of problems and the default exit code.
    case defect

    static func < (a: Tier, b: Tier) -> Bool { a == .observation && b == .defect }
}

extension CheckResult {
    /// The tier of the worst finding that is open, or nil if none is. A check that did not finish is a defect.
    var tier: Tier? {
        error != nil ? .defect : findings.filter(\.isOpen).map { $0.tier ?? .defect }.max()
    }

    /// The verdict that the report and the default gate count. An observation is at most a warning.
    package var countedVerdict: Verdict {
        let failsOnDefect = error != nil || findings.contains { $0.isOpen && $0.verdict == .fail && $0.isDefect }
        return verdict == .fail && !failsOnDefect ? .warn : verdict
    }

    /// Makes defects of the findings with at least this verdict, because the user has asked for their check.
    mutating func promote(from verdict: Verdict = .warn) {
        for index in findings.indices where findings[index].verdict >= verdict && !findings[index].isDefect {
            (findings[index].tier, findings[index].isPromoted) = (.defect, true)
        }
    }
}
