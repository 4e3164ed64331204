extension Timestamp {
    private static let millisecondsPerDay: Int64 = 86_400_000

    /// The time in UTC, such as `2026-03-01T09:30:00.250Z`.
    ///
    /// Milliseconds are always included, so the strings sort chronologically for the years 0 to 9999.
    package var iso8601: String {
        var (days, millisecond) = milliseconds.quotientAndRemainder(dividingBy: Self.millisecondsPerDay)
        if millisecond < 0 {
            days -= 1
            millisecond += Self.millisecondsPerDay
        }
        let date = CivilDate(daysSinceEpoch: Int(days))
        let second = millisecond / 1000
        return String(unsafeUninitializedCapacity: 32) { text in
            var count = 0
            func append(_ field: Int64, width: Int = 2, then separator: Unicode.Scalar) {
                count += text.extracting(count...).writeDecimal(field, width: width) + 1
                text[count - 1] = UInt8(ascii: separator)
            }
            append(Int64(date.year), width: 4, then: "-")
            append(Int64(date.month), then: "-")
            append(Int64(date.day), then: "T")
            append(second / 3600, then: ":")
            append(second / 60 % 60, then: ":")
            append(second % 60, then: ".")
            append(millisecond % 1000, width: 3, then: "Z")
            return count
        }
    }

    /// Parses a date, optionally followed by `T` or a space and a time.
    ///
    /// Fractional seconds are truncated to milliseconds. A time without a zone such as `Z` or `+01:00` is UTC.
    ///
    /// - Returns: nil for any other text, and for dates and times that do not exist.
    package init?(iso8601 text: String) {
        var text = text
        let parsed = text.withUTF8 {
            ISO8601Parser.dateTime(UnsafeRawBufferPointer($0), allowing: [.lowercase, .emptyFraction, .trailingColon])
        }
        guard let parsed, parsed.date.isValid else { return nil }
        let time = parsed.time
        let zone = parsed.zone
        guard time.hour < 24, time.minute < 60, time.second < 60, zone.hours < 24, zone.minutes < 60 else { return nil }
        let sinceMidnight = time.nanosecondsSinceMidnight / 1_000_000 - zone.secondsFromUTC * 1000
        self.init(milliseconds: Int64(parsed.date.daysSinceEpoch) * Self.millisecondsPerDay + Int64(sinceMidnight))
    }
}
