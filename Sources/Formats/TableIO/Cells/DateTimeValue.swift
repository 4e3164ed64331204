internal import QuorumCore

/// A date, a time of day, or both.
package struct DateTimeValue: Hashable, Sendable {
    /// Year, month and day are 0 for a time without a date.
    package private(set) var year = 0
    package private(set) var month = 0
    package private(set) var day = 0
    /// Nanoseconds since midnight.
    package private(set) var nanoseconds = 0

    package static let nanosecondsPerDay = 86_400 * nanosecondsPerSecond
    package static let nanosecondsPerSecond = 1_000_000_000

    package var hasDate: Bool { month > 0 }

    package init(year: Int, month: Int, day: Int, nanoseconds: Int = 0) {
        (self.year, self.month, self.day, self.nanoseconds) = (year, month, day, nanoseconds)
    }

    /// - Parameters:
    ///   - days: days since the Unix epoch.
    ///   - nanoseconds: the time since that day's midnight. Overflow in either direction carries into the date.
    package init(days: Int, nanoseconds: Int) {
        let rest = nanoseconds % Self.nanosecondsPerDay
        self.nanoseconds = rest < 0 ? rest + Self.nanosecondsPerDay : rest
        let date = CivilDate(daysSinceEpoch: days + (nanoseconds - self.nanoseconds) / Self.nanosecondsPerDay)
        (year, month, day) = (date.year, date.month, date.day)
    }

    /// Days since the Unix epoch.
    package var days: Int { CivilDate(year: year, month: month, day: day).daysSinceEpoch }

    /// Seconds since the Unix epoch.
    package var seconds: Double { Double(days) * 86_400 + Double(nanoseconds) / Double(Self.nanosecondsPerSecond) }

    /// Converts to UTC from a time zone that is `zone` seconds ahead of it.
    package func utc(zone: Int) -> DateTimeValue {
        zone == 0 || !hasDate
            ? self : DateTimeValue(days: days, nanoseconds: nanoseconds - zone * Self.nanosecondsPerSecond)
    }
}
