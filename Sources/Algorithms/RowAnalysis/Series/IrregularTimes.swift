internal import CoreAlgorithms

/// The faults of times that are otherwise evenly spaced.
package struct IrregularTimes: Codable, Sendable {
    private static let minTimes = 100
    private static let minGap = 10.0

    /// The number of missing steps in the longest gap, or 0 unless it stands out from nights and weekends.
    package let longestGap: Int
    /// The number of rows with the time of an earlier row.
    package let repeated: Int

    /// - Parameter times: In ascending order.
    init?(_ times: [Double]) {
        let all = zip(times, times.dropFirst()).map { $1 - $0 }
        let steps = RadixSort.sorted(all.filter { $0 > 0 })
        guard steps.count >= Self.minTimes else { return nil }
        let usual = steps[steps.count / 2]
        // Months differ in length.
        guard 4 * steps.count(where: { abs($0 - usual) <= 0.11 * usual }) >= 3 * steps.count else { return nil }
        let standsOut = steps[steps.count - 1] >= max(Self.minGap * usual, 3 * steps[steps.count - 4])
        longestGap = standsOut ? Int(min(1e15, (steps[steps.count - 1] / usual).rounded())) - 1 : 0
        repeated = all.count - steps.count
        if longestGap == 0, repeated == 0 { return nil }
    }
}
