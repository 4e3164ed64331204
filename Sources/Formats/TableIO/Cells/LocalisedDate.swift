internal import Glibc
internal import QuorumCore

/// A date in a localised format, optionally with a time: `27.10.2025`, `10/27/2025`, `27 Oct 2025`, `Oct 27, 2025`,
/// `2025年10月27日`. Also a month: `2025-10`, `Oct-25`.
///
/// Whether the day or the month comes first is decided per column.
package struct LocalisedDate {
    package enum Order: Int, Codable, Sendable {
        /// Also used whenever the month is spelled out.
        case yearMonthDay
        /// A month alone, as in `2005-01`.
        case yearMonth
        case dayMonthYear, monthDayYear
        /// Day and month are both 12 or less.
        case ambiguous
        /// Ambiguous but separated by dots, which almost always means day first.
        case ambiguousWithDots
    }

    package let order: Order
    private let year: Int
    /// If the order is ambiguous, `month` and `day` may be swapped.
    private let month: Int
    private let day: Int
    /// In nanoseconds since midnight.
    private let time: Int
    /// Seconds ahead of UTC.
    private let zone: Int

    private static let weekdays: Set<String> = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"]
    /// Words to ignore, as in `1 de enero de 2020` and `10:00 Uhr`.
    private static let fillers: Set<String> = ["de", "del", "of", "at", "um", "uhr"]
    /// Hours ahead of UTC, mostly from RFC 2822.
    private static let zones = [
        "z": 0, "utc": 0, "gmt": 0, "est": -5, "edt": -4, "cst": -6, "cdt": -5, "mst": -7, "mdt": -6, "pst": -8,
        "pdt": -7, "cet": 1, "cest": 2,
    ]
    private static let maxLength = 40
    private static let thisYear = CivilDate(daysSinceEpoch: Glibc.time(nil) / 86_400).year

    package init?(_ cell: UnsafeRawBufferPointer) {
        guard (6...Self.maxLength).contains(cell.count), cell.contains(where: { $0.isASCIIDigit }) else { return nil }
        var text = String(decoding: cell, as: UTF8.self).lowercased()
        if text.contains("年") { text = Self.replacingCJKUnits(text) }
        var words = text.split { " ,\t\u{A0}".contains($0) }.map(String.init).filter { !Self.fillers.contains($0) }
        if let first = words.first, words.count > 1, Self.weekdays.contains(String(first.prefix(3))),
            !first.contains(where: \.isNumber)
        {
            words.removeFirst()
        }
        guard let first = words.first else { return nil }
        Self.moveYearToDate(&words)
        // The date is either one word, as in `27.10.2025` and `oct-25`, or three, as in `27 oct 2025`.
        let separators = first.filter { !$0.isLetter && !$0.isNumber }
        let date: (order: Order, year: Int, month: Int, day: Int)?
        if separators.count == 2 || separators == "-" {
            guard separators.first == separators.last, "./-".contains(separators.first!) else { return nil }
            let parts = first.split(separator: separators.first!, omittingEmptySubsequences: false).map(String.init)
            date = parts.count == 2 ? Self.month(parts) : Self.date(parts, separator: separators.first)
            words.removeFirst()
        } else {
            guard words.count >= 3 else { return nil }
            date = Self.date(words[..<3].map { $0.hasSuffix(".") ? String($0.dropLast()) : $0 }, separator: nil)
            words.removeFirst(3)
        }
        guard let date, let (time, zone) = Self.time(words) else { return nil }
        (order, year, month, day) = date
        (self.time, self.zone) = (time, zone)
    }

    /// Rewrites `2020年1月3日` as `2020-1-3`.
    private static func replacingCJKUnits(_ text: String) -> String {
        String(
            text.compactMap { character -> Character? in
                switch character {
                case "年", "月": "-"
                case "日": " "
                default: character
                }
            })
    }

    /// Moves a trailing year next to the day, for dates such as `apr 06 22:19:45 +0000 2019`.
    private static func moveYearToDate(_ words: inout [String]) {
        guard words.count >= 4, words[2].contains(":"), let last = words.last, last.count == 4, Int(last) != nil else {
            return
        }
        words.insert(words.removeLast(), at: 2)
    }

    // MARK: - Date

    /// Interprets the three fields of a date. `separator` is nil if they were separate words.
    private static func date(
        _ words: [String], separator: Character?
    ) -> (order: Order, year: Int, month: Int, day: Int)? {
        guard words.count == 3 else { return nil }
        let numbers = words.map { Int($0) }
        if numbers.contains(nil) {
            guard let index = [0, 1].first(where: { MonthNames.month(words[$0]) != nil }),
                let month = MonthNames.month(words[index]), let day = Int(words[1 - index].prefix { $0.isNumber }),
                let year = Int(words[2]), (1...31).contains(day)
            else { return nil }
            return (.yearMonthDay, fullYear(year), month, day)
        }
        let fields = numbers.map { $0! }
        guard let separator else { return nil }
        if words[0].count == 4 {
            guard (1...12).contains(fields[1]), (1...31).contains(fields[2]) else { return nil }
            return (.yearMonthDay, fields[0], fields[1], fields[2])
        }
        // `1.2.24` is more likely a version number than a date.
        let isVersion = separator == "." && (words[0].count < 2 || words[1].count < 2)
        guard words[2].count == 4 || words[2].count == 2 && !isVersion, words[0].count <= 2, words[1].count <= 2,
            (1...31).contains(fields[0]), (1...31).contains(fields[1])
        else { return nil }
        let year = words[2].count == 2 ? fullYear(fields[2]) : fields[2]
        switch (fields[0] > 12, fields[1] > 12) {
        case (true, true): return nil
        case (true, false): return (.dayMonthYear, year, fields[1], fields[0])
        case (false, true): return (.monthDayYear, year, fields[0], fields[1])
        case (false, false): return (separator == "." ? .ambiguousWithDots : .ambiguous, year, fields[0], fields[1])
        }
    }

    /// The first day of a month: `2005-01`, `jan-10`, `jan-2010`.
    private static func month(_ words: [String]) -> (order: Order, year: Int, month: Int, day: Int)? {
        if words[0].count == 4, let year = Int(words[0]), (1000...2999).contains(year), words[1].count == 2,
            let month = Int(words[1]), (1...12).contains(month)
        {
            return (.yearMonth, year, month, 1)
        }
        guard let month = MonthNames.month(words[0]), words[1].count == 2 || words[1].count == 4,
            let year = Int(words[1])
        else { return nil }
        return (.yearMonthDay, words[1].count == 2 ? fullYear(year) : year, month, 1)
    }

    /// A two-digit year is in this century, unless that would be later than next year.
    private static func fullYear(_ year: Int) -> Int {
        guard year < 100 else { return year }
        let century = thisYear / 100 * 100
        return century + year > thisYear + 1 ? century - 100 + year : century + year
    }

    // MARK: - Time

    /// Parses `10:00` or `10:00:30 PM`, with an optional zone.
    private static func time(_ words: [String]) -> (time: Int, zone: Int)? {
        guard var clock = words.first else { return (0, 0) }
        var rest = words.dropFirst()
        for meridiem in ["am", "pm"] where clock.hasSuffix(meridiem) {
            clock.removeLast(2)
            rest = [meridiem] + rest
        }
        guard var time = Array(clock.utf8).withUnsafeBytes(ISO8601Cell.time) else { return nil }
        if let meridiem = rest.first, ["am", "pm"].contains(meridiem) {
            let noon = DateTimeValue.nanosecondsPerDay / 2
            time = time % noon + (meridiem == "pm" ? noon : 0)
            rest = rest.dropFirst()
        }
        guard let name = rest.first else { return (time, 0) }
        guard rest.count == 1 else { return nil }
        if let hours = zones[name] { return (time, hours * 3600) }
        return Array(name.utf8).withUnsafeBytes(ISO8601Cell.zone).map { (time, $0) }
    }

    /// Whether this could be a season, such as `2005-06` for 2005 to 2006.
    package var mayBeSeason: Bool { order == .yearMonth && (year + 1) % 100 == month }

    /// - Parameter isDayFirst: how to read an ambiguous date.
    package func dateTime(isDayFirst: Bool) -> DateTimeValue {
        let isSwapped = isDayFirst && (order == .ambiguous || order == .ambiguousWithDots)
        return DateTimeValue(
            year: year, month: isSwapped ? day : month, day: isSwapped ? month : day, nanoseconds: time
        )
        .utc(zone: zone)
    }
}
