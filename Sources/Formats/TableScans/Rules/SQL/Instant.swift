internal import QuorumCore

/// The point in time that an ISO 8601 text names, exact to the nanosecond. A time without a zone is UTC.
struct Instant: Comparable {
    private static let leniency: ISO8601Parser.Leniency = [.lowercase, .singleDigitHour, .decimalComma, .trailingColon]
    private static let secondsPerDay = 86_400

    /// Since 1970.
    private let seconds: Int
    private let nanosecond: Int

    /// - Parameter carriesDays: Whether 30 February is a day in March. Otherwise it is no time.
    init?(_ text: UnsafeRawBufferPointer, carriesDays: Bool = false) {
        guard text.count >= 10, let parsed = ISO8601Parser.dateTime(text, allowing: Self.leniency) else { return nil }
        let date = parsed.date
        let time = parsed.time
        let isDay = carriesDays ? (1...12).contains(date.month) && (1...31).contains(date.day) : date.isValid
        guard isDay, time.hour <= 24, time.minute < 60, time.second <= 60 else { return nil }
        seconds =
            date.daysSinceEpoch * Self.secondsPerDay + (time.hour * 60 + time.minute) * 60 + time.second
            - parsed.zone.secondsFromUTC
        nanosecond = time.nanosecond
    }

    /// Reads a year or a month, such as `2026` or `2026-03`, as its first instant.
    init?(startOf period: UnsafeRawBufferPointer) {
        guard period.count == 4 || period.count == 7 else { return nil }
        let date = Array(period) + "-01-01".utf8.prefix(10 - period.count)
        guard let start = date.withUnsafeBytes({ Instant($0) }) else { return nil }
        self = start
    }

    /// Reads a time of day without a date, such as `9:30` or `09:30:00.000`, as nanoseconds since midnight.
    static func timeOfDay(_ text: UnsafeRawBufferPointer) -> Int? {
        ISO8601Parser.time(text, allowing: leniency)?.nanosecondsSinceMidnight
    }

    /// The Julian day, which is how SQLite's date functions take a number. They keep whole milliseconds.
    var julianDay: Double {
        let milliseconds = seconds * 1000 + nanosecond / 1_000_000
        return Double(milliseconds + 210_866_760_000_000) / Double(Self.secondsPerDay * 1000)
    }

    static func < (a: Instant, b: Instant) -> Bool { (a.seconds, a.nanosecond) < (b.seconds, b.nanosecond) }
}
