internal import Glibc
internal import Statistics

/// Chooses a threshold at which a model's wrong labels stay within a number, except with a given risk.
///
/// It allows as many errors in the sample as the Clopper–Pearson bound permits, and takes what scores above the next one
/// (Candès, Ilyas and Zrnic 2025). A lower threshold never has fewer errors, so trying all of them costs no risk.
///
/// If groups are drawn, a group's errors count as a share of `unitLimit`. The binomial tail then bounds their sum up to a
/// factor of *e*, however they cluster (Bentkus 2004).
struct ErrorBound {
    /// The risk that all looks at a project's sample share.
    static let totalRisk = 0.05
    /// The share of the tasks that `unitLimit` leaves open to the model.
    private static let coverage = 0.8

    /// The most tasks that may be taken from one unit. Without a limit, one large group outside the sample could exceed
    /// the budget alone.
    let unitLimit: Int
    /// The errors that the sample may have above the threshold, or nil if even none would not show enough.
    private(set) var allowedErrors: Int?
    /// The bound on the errors in all units.
    private(set) var maxErrors = 0

    /// The risks of looks 1, 2, 3, … add up to `totalRisk`. The budgets that one look compares share its risk equally.
    static func risk(ofLook look: Int, choices: Int) -> Double { totalRisk / Double(look * (look + 1) * choices) }

    /// - Parameters:
    ///   - unitsBySize: How many units of each size the sample was drawn from.
    ///   - deleted: The number of further units that it was drawn from, and that no longer exist.
    ///   - sampled: The number of units in the sample.
    ///   - errors: The most errors that all units may have.
    init(unitsBySize: [Int: Int], deleted: Int = 0, sampled: Int, errors: Double, risk: Double) {
        func tasks(within limit: Int) -> Double { Double(unitsBySize.reduce(0) { $0 + min($1.key, limit) * $1.value }) }
        let wanted = Self.coverage * tasks(within: .max)
        unitLimit = (1...).first { tasks(within: $0) >= wanted } ?? 1
        let capacity = Double(unitsBySize.values.reduce(deleted, +) * unitLimit)
        let risk = risk / (unitLimit > 1 ? M_E : 1)
        // The chance of at most `count` errors in the sample, if all units had just as many as they may.
        func chance(ofAtMost count: Int) -> Double {
            1 - IncompleteBeta.value(Double(count + 1), Double(sampled - count), errors / capacity)
        }
        let allowed = (0..<sampled).prefix { chance(ofAtMost: $0) <= risk }.count - 1
        guard allowed >= 0 else { return }
        allowedErrors = allowed * unitLimit
        let rate = IncompleteBeta.inverse(Double(allowed + 1), Double(sampled - allowed), 1 - risk)
        maxErrors = Int(min(errors, rate * capacity))
    }

    /// The lowest score to accept, or nil if none is high enough.
    ///
    /// - Parameter errors: Those in the sample.
    func threshold(above errors: [(score: Double, unit: String)]) -> Double? {
        guard var room = allowedErrors else { return nil }
        var counts: [String: Int] = [:]
        for (score, unit) in errors.sorted(by: { $0.score > $1.score }) where counts[unit, default: 0] < unitLimit {
            guard room > 0 else { return score < 1 ? score.nextUp : nil }
            counts[unit, default: 0] += 1
            room -= 1
        }
        return 0
    }

    /// How many more errors the sample could have from a threshold on.
    func spareErrors(from threshold: Double, beside errors: [(score: Double, unit: String)]) -> Int {
        let byUnit = Dictionary(grouping: errors.filter { $0.score >= threshold }, by: \.unit)
        return byUnit.values.reduce(allowedErrors ?? 0) { $0 - min($1.count, unitLimit) }
    }
}
