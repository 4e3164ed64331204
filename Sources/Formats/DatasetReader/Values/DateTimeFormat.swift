internal import MapReduce
internal import TableIO

/// The shortest ISO 8601 format that represents a set of values exactly: `2024-05-31` if all are at midnight,
/// `2024-05-31 10:30` if none has seconds.
struct DateTimeFormat: Mergeable {
    private var hasTime = false
    private var hasSeconds = false
    /// 0, 3, 6 or 9.
    private var fractionDigits = 0

    init() {}

    init(_ numbers: [Double], in unit: NumericTime) {
        for number in numbers where !number.isNaN { add(unit.dateTime(number)) }
    }

    mutating func merge(_ other: DateTimeFormat) {
        (hasTime, hasSeconds) = (hasTime || other.hasTime, hasSeconds || other.hasSeconds)
        fractionDigits = max(fractionDigits, other.fractionDigits)
    }

    /// Increases the precision as needed to represent `dateTime`.
    mutating func add(_ dateTime: DateTimeValue) {
        guard dateTime.nanoseconds != 0 || !dateTime.hasDate else { return }
        hasTime = true
        hasSeconds = hasSeconds || dateTime.nanoseconds % (60 * DateTimeValue.nanosecondsPerSecond) != 0
        let fraction = dateTime.nanoseconds % DateTimeValue.nanosecondsPerSecond
        guard fraction != 0 else { return }
        fractionDigits = max(fractionDigits, fraction % 1_000_000 == 0 ? 3 : fraction % 1000 == 0 ? 6 : 9)
    }

    func text(_ dateTime: DateTimeValue) -> [UInt8] {
        var text: [UInt8] = []
        text.reserveCapacity(32)
        func append(_ number: Int, digits: Int) {
            var unit = (1..<digits).reduce(1) { unit, _ in unit * 10 }
            while unit > 0 {
                text.append(UInt8(0x30 + number / unit % 10))
                unit /= 10
            }
        }
        if dateTime.hasDate {
            append(dateTime.year, digits: 4)
            text.append(UInt8(ascii: "-"))
            append(dateTime.month, digits: 2)
            text.append(UInt8(ascii: "-"))
            append(dateTime.day, digits: 2)
            guard hasTime else { return text }
            text.append(UInt8(ascii: " "))
        }
        let seconds = dateTime.nanoseconds / DateTimeValue.nanosecondsPerSecond
        append(seconds / 3600, digits: 2)
        text.append(UInt8(ascii: ":"))
        append(seconds / 60 % 60, digits: 2)
        guard hasSeconds else { return text }
        text.append(UInt8(ascii: ":"))
        append(seconds % 60, digits: 2)
        guard fractionDigits > 0 else { return text }
        text.append(UInt8(ascii: "."))
        let unit = fractionDigits == 3 ? 1_000_000 : fractionDigits == 6 ? 1000 : 1
        append(dateTime.nanoseconds % DateTimeValue.nanosecondsPerSecond / unit, digits: fractionDigits)
        return text
    }
}
