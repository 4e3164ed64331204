internal import Glibc
internal import QuorumCore

extension FeatureDrift {
    /// The population stability index, as the statistic of a finding.
    var statistic: String { "PSI \(Wording.decimal(stabilityIndex))" }

    /// Returns a clause that says what moved: the median if it has, or else the bin whose share changed the most.
    func statement(_ pair: DriftPair) -> Message {
        let bin = bins.mostChanged
        if bin.key != .missing, let medians = shiftedMedians { return statement(pair, medians: medians) }
        let (before, after) = bins.shares(of: bin)
        guard bin.key != .missing else {
            return
                "'\(name)' is empty in \(percent: after) of \(pair.other), against \(percent: before) of \(pair.base)"
        }
        let value =
            if case .category = bin.key { Message("'\(subject: bin.label)'") } else { Message(verbatim: bin.label) }
        return "'\(name)' is \(value) in \(percent: after) of \(pair.other), against \(percent: before) of \(pair.base)"
    }

    private func statement(_ pair: DriftPair, medians: NumericShift.Medians) -> Message {
        let places = Self.decimalPlaces(medians.base, medians.other)
        return medians.other > medians.base
            ? "'\(name)' is higher in \(pair.other): its median is \(decimal: medians.other, places), against "
                + "\(decimal: medians.base, places) in \(pair.base)"
            : "'\(name)' is lower in \(pair.other): its median is \(decimal: medians.other, places), against "
                + "\(decimal: medians.base, places) in \(pair.base)"
    }

    /// Returns enough decimal places for three digits of the larger number, and for two of the difference.
    private static func decimalPlaces(_ a: Double, _ b: Double) -> Int {
        guard a != a.rounded() || b != b.rounded() else { return 0 }
        let places = max(2 - floor(log10(max(abs(a), abs(b)))), 1 - floor(log10(abs(a - b))))
        return Int(min(max(places, 0), 12))
    }
}
