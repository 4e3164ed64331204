internal import Statistics

/// The share of right predictions in a sample whose tasks may have been drawn in groups.
package struct SampleAccuracy: Sendable {
    private var units: [String: (compared: Int, matched: Int)] = [:]
    package private(set) var compared = 0
    package private(set) var matched = 0

    package init() {}

    package mutating func add(isCorrect: Bool, in unit: String) {
        let credit = isCorrect ? 1 : 0
        units[unit, default: (0, 0)].compared += 1
        units[unit, default: (0, 0)].matched += credit
        compared += 1
        matched += credit
    }

    /// The 95 % Wilson interval for the effective sample size, which is smaller if errors cluster (Kish 1965).
    package var interval: ClosedRange<Double>? {
        guard compared > 0 else { return nil }
        let (count, share) = (Double(compared), Double(matched) / Double(compared))
        let residuals = units.values.map { Double($0.matched) - share * Double($0.compared) }
        let variance = residuals.map { $0 * $0 }.sorted().reduce(0, +) / (count * count)
        let size = variance > 0 ? max(1, min(compared, Int((share * (1 - share) / variance).rounded()))) : units.count
        return ProportionInterval(successes: share * Double(size), trials: size).map { $0.low...$0.high }
    }
}
