internal import Consensus
internal import Statistics

/// The 95 % interval of a proportion (Wilson 1927).
enum WilsonInterval {
    static func of(_ part: Int, in whole: Int) -> ReportValue {
        ProportionInterval(successes: Double(part), trials: whole).map { [.number($0.low), .number($0.high)] } ?? .null
    }
}
