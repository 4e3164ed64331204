import LabelStore
import QuorumCore

/// How many tasks people settle per day, and how long the rest will take.
///
/// A day is 24 hours counted back from now, so that the unfinished calendar day does not lower the pace. Accepted
/// predictions and imported answers are left out, because they say nothing about the work ahead.
struct Pace: Sendable {
    /// Days from now until every task is settled.
    struct Forecast: Sendable {
        let expected: Double
        let earliest: Double
        /// nil if the pace is too uneven to rule out a standstill.
        let latest: Double?
    }

    private static let daysPerWeek = 7
    /// A forecast needs this many days with settled tasks in the last week, and this many settled tasks.
    private static let minWorkingDays = 3
    private static let minSettled = 20.0
    /// No forecast reaches further than this.
    private static let maxDays = 3_650.0
    /// The 90th percentiles of Student's t distribution for 3 to 7 days, which give an 80% interval.
    private static let tQuantiles = [1.886, 1.638, 1.533, 1.476, 1.440]

    /// The tasks settled on each of the last days, latest first. Covers at most two weeks, and no day before work began.
    private let days: [Double]

    init(_ periods: [ProjectTimeline.Period], now: Timestamp) {
        var days: [Double] = []
        for period in periods where period.settled > period.bulk {
            let age = Int(max(now.milliseconds - period.start.milliseconds, 0) / LocalDays.millisecondsPerDay)
            while days.count < min(age + 1, 2 * Self.daysPerWeek) { days.append(0) }
            if age < days.count { days[age] += Double(period.settled - period.bulk) }
        }
        self.days = days
    }

    /// nil until people have settled a task.
    var thisWeek: Double? { Self.mean(days.prefix(Self.daysPerWeek)) }
    /// nil during the first week.
    var previousWeek: Double? { Self.mean(days.dropFirst(Self.daysPerWeek)) }

    /// The range covers the 80% interval of this week's pace, and the previous week's pace as well.
    ///
    /// - Returns: nil if nothing remains, or if there is too little to go on.
    func forecast(remaining: Int) -> Forecast? {
        let week = days.prefix(Self.daysPerWeek)
        guard remaining > 0, let pace = thisWeek, week.count(where: { $0 > 0 }) >= Self.minWorkingDays,
            week.reduce(0, +) >= Self.minSettled
        else { return nil }
        let count = Double(week.count)
        let variance = week.reduce(0) { $0 + ($1 - pace) * ($1 - pace) } / (count - 1)
        // Counts vary at least as much as a Poisson process does, even if a few days happen to be equal.
        let margin = Self.tQuantiles[week.count - Self.minWorkingDays] * (max(variance, pace) / count).squareRoot()
        let previous = previousWeek ?? pace
        func duration(at pace: Double) -> Double? {
            pace * Self.maxDays >= Double(remaining) ? Double(remaining) / pace : nil
        }
        guard let expected = duration(at: pace), let earliest = duration(at: max(pace + margin, previous)) else {
            return nil
        }
        return Forecast(expected: expected, earliest: earliest, latest: duration(at: min(pace - margin, previous)))
    }

    private static func mean(_ days: ArraySlice<Double>) -> Double? {
        days.isEmpty ? nil : days.reduce(0, +) / Double(days.count)
    }
}
