internal import QuorumCore

/// A cell in ISO 8601 format: a date with an optional time and zone, or a time of day alone. The default zone is UTC.
package struct ISO8601Cell {
    /// The variant of the format. Cells with the same spelling can be compared as bytes.
    package struct Spelling: Hashable, Codable, Sendable {
        package let hasDate: Bool
        fileprivate var separator: UInt8?
        fileprivate var hasSeconds = false
        fileprivate var fractionDigits = 0
        fileprivate var hasZone = false
        fileprivate var hasOffset = false
    }

    private static let leniency: ISO8601Parser.Leniency = [.singleDigitHour, .decimalComma, .trailingColon]

    package let dateTime: DateTimeValue
    package let spelling: Spelling
    /// False for a day such as 30 February.
    private(set) var isCalendarDay = true

    package init?(_ cell: UnsafeRawBufferPointer) {
        guard (4...40).contains(cell.count), cell[0].isASCIIDigit else { return nil }
        if cell[1] == UInt8(ascii: ":") || cell[2] == UInt8(ascii: ":") {
            guard let time = ISO8601Parser.time(cell, allowing: Self.leniency), Self.isInRange(time) else { return nil }
            dateTime = DateTimeValue(year: 0, month: 0, day: 0, nanoseconds: time.nanosecondsSinceMidnight)
            spelling = Spelling(hasDate: false, hasSeconds: time.hasSeconds, fractionDigits: time.fractionDigits)
            return
        }
        guard let parsed = ISO8601Parser.dateTime(cell, allowing: Self.leniency) else { return nil }
        let date = parsed.date
        let time = parsed.time
        guard (1...12).contains(date.month), (1...31).contains(date.day), Self.isInRange(time) else { return nil }
        dateTime = DateTimeValue(
            year: date.year, month: date.month, day: date.day, nanoseconds: time.nanosecondsSinceMidnight
        )
        .utc(zone: parsed.zone.secondsFromUTC)
        spelling = Spelling(
            hasDate: true, separator: parsed.separator, hasSeconds: time.hasSeconds,
            fractionDigits: time.fractionDigits, hasZone: parsed.zone.notation != .absent,
            hasOffset: parsed.zone.notation == .offset)
        isCalendarDay = date.isValid
    }

    /// Parses a time of day to nanoseconds since midnight.
    static func time(_ cell: UnsafeRawBufferPointer) -> Int? {
        ISO8601Parser.time(cell, allowing: leniency).flatMap { isInRange($0) ? $0.nanosecondsSinceMidnight : nil }
    }

    /// Parses a time zone to seconds ahead of UTC.
    static func zone(_ cell: UnsafeRawBufferPointer) -> Int? {
        ISO8601Parser.zone(cell, allowing: leniency)?.secondsFromUTC
    }

    /// Allows `24:00` and leap seconds.
    private static func isInRange(_ time: ISO8601Parser.Time) -> Bool {
        time.hour <= 24 && time.minute < 60 && time.second <= 60
    }
}
