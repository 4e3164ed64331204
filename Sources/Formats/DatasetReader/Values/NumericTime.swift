internal import TableIO

/// A numeric encoding of time: spreadsheet serial days (45000 is 15 March 2023), or Unix time in seconds, milliseconds,
/// microseconds or nanoseconds.
enum NumericTime: Equatable, Codable {
    case serialDays
    case sinceEpoch(perSecond: Double)

    private static let unitsPerSecond = [1e9, 1e6, 1e3, 1]
    static let all: [NumericTime] = [.serialDays] + unitsPerSecond.map { .sinceEpoch(perSecond: $0) }

    /// 1927 to 2119, so that years and small numbers are not mistaken for dates.
    private static let days = 10_000.0...80_000.0
    /// Serial day 0, in days since the Unix epoch.
    private static let serialEpoch = -25_569.0
    /// From 1900 to 2100.
    private static let seconds = -2_208_988_800.0...4_102_444_800.0
    /// Smaller values would all fall within three years of 1970, so they are probably not timestamps.
    private static let minSeconds = 1e8
    private static let dateWords: Set<Substring> = ["date", "datum", "fecha", "day", "dob", "birthday", "birthdate"]

    /// Whether a column's name suggests dates.
    static func isDateName(_ column: String) -> Bool {
        ColumnName.snakeCased(column).split(separator: "_").contains { dateWords.contains($0) }
    }

    /// Infers the encoding from the range of values. Returns nil if there are none or they are not plausible times.
    init?(_ range: NumberRange) {
        if Self.serialDays.admits(range) {
            self = .serialDays
            return
        }
        let largest = max(abs(range.low), abs(range.high))
        // Only one unit puts the largest value between 1973 and 2100.
        guard let unit = Self.unitsPerSecond.first(where: { largest >= Self.minSeconds * $0 }),
            Self.sinceEpoch(perSecond: unit).admits(range)
        else { return nil }
        self = .sinceEpoch(perSecond: unit)
    }

    /// Whether there are numbers, and all are plausible times in this encoding.
    func admits(_ range: NumberRange) -> Bool {
        switch self {
        case .serialDays: Self.days.contains(range.low) && Self.days.contains(range.high)
        case .sinceEpoch(let unit): Self.seconds.contains(range.low / unit) && Self.seconds.contains(range.high / unit)
        }
    }

    func dateTime(_ number: Double) -> DateTimeValue {
        switch self {
        case .serialDays:
            let milliseconds = Int(((number + Self.serialEpoch) * 86_400_000).rounded())
            return Self.dateTime(microseconds: milliseconds * 1000)
        case .sinceEpoch(let unit): return Self.dateTime(microseconds: Int((number / unit * 1e6).rounded()))
        }
    }

    private static func dateTime(microseconds: Int) -> DateTimeValue {
        let perDay = 86_400_000_000
        let (days, rest) = microseconds.quotientAndRemainder(dividingBy: perDay)
        return DateTimeValue(days: days, nanoseconds: rest * 1000)
    }

    /// The note for the report.
    var note: String {
        switch self {
        case .serialDays: "has spreadsheet serial dates, such as 45000; they were read as dates"
        case .sinceEpoch: "has Unix timestamps; they were read as dates"
        }
    }
}
