import Consensus

extension QualityJSON.Estimate {
    static let unknown = Self(nil, nil)

    init(_ value: Double?, _ interval: (low: Double, high: Double)?) {
        self.init(value: value, interval: interval.map { Interval(low: $0.low, high: $0.high) })
    }

    init(_ value: Double, within range: ClosedRange<Double>) { self.init(value, (range.lowerBound, range.upperBound)) }

    /// The difference between independent estimates.
    ///
    /// Its interval combines theirs by the method of variance estimates recovery (Zou and Donner 2008). For two Wilson
    /// intervals, that is Newcombe's hybrid score interval.
    static func - (lhs: Self, rhs: Self) -> Self {
        guard let a = lhs.value, let b = rhs.value else { return .unknown }
        guard let first = lhs.interval, let second = rhs.interval else { return Self(a - b, nil) }
        func combined(_ x: Double, _ y: Double) -> Double { (x * x + y * y).squareRoot() }
        let (below, above) = (combined(a - first.low, second.high - b), combined(first.high - a, b - second.low))
        return Self(a - b, (a - b - below, a - b + above))
    }

    /// - Precondition: `factor` is not negative.
    func scaled(by factor: Double) -> Self {
        Self(value.map { $0 * factor }, interval.map { ($0.low * factor, $0.high * factor) })
    }
}
