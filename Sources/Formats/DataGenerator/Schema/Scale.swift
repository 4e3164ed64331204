internal import DatasetReader
internal import QuorumCore
internal import YAMLFiles

/// What the numbers of a distribution stand for, and how a schema writes them.
enum Scale {
    case integer, float, wordCount
    /// Days since 1970.
    case date
    /// Seconds since 1970.
    case timestamp

    static let secondsPerDay = 86_400.0

    var isTime: Bool { self == .date || self == .timestamp }

    var range: ClosedRange<Double> {
        switch self {
        case .integer: -9e18...9e18
        case .float: -1e300...1e300
        case .wordCount: 1...100_000
        // The years 1 to 9999.
        case .date: -719_162...2_932_896
        case .timestamp: -62_135_596_800...253_402_300_799
        }
    }

    func value(_ field: YAMLField) throws -> Double {
        switch self {
        case .float: return try field.number(in: range)
        case .integer, .wordCount: return Double(try field.integer(in: Int(range.lowerBound)...Int(range.upperBound)))
        case .date, .timestamp:
            guard let time = field.node.text.flatMap(Timestamp.init(iso8601:)),
                case let seconds = Double(time.milliseconds) / 1000,
                case let value = (self == .date ? seconds / Self.secondsPerDay : seconds).rounded(.down),
                range.contains(value)
            else { throw field.expected("a date such as 2024-05-31 or 2024-05-31T10:00:00") }
            return value
        }
    }

    func text(_ value: Double) -> String {
        guard isTime else { return value.numeral }
        var bytes: [UInt8] = []
        if self == .date { bytes.appendDate(days: Int(value)) } else { bytes.appendTimestamp(seconds: Int(value)) }
        return String(decoding: bytes, as: UTF8.self)
    }
}

extension [UInt8] {
    /// Appends a date such as `2024-05-31`.
    mutating func appendDate(days: Int) {
        let date = CivilDate(daysSinceEpoch: days)
        appendDecimal(Int64(date.year), width: 4)
        appendTwoDigits(date.month, after: "-")
        appendTwoDigits(date.day, after: "-")
    }

    /// Appends a time such as `2024-05-31T10:00:00`.
    mutating func appendTimestamp(seconds: Int) {
        let days = Int((Double(seconds) / Scale.secondsPerDay).rounded(.down))
        let rest = seconds - days * Int(Scale.secondsPerDay)
        appendDate(days: days)
        appendTwoDigits(rest / 3600, after: "T")
        appendTwoDigits(rest / 60 % 60, after: ":")
        appendTwoDigits(rest % 60, after: ":")
    }

    private mutating func appendTwoDigits(_ value: Int, after separator: Unicode.Scalar) {
        append(UInt8(ascii: separator))
        append(UInt8(ascii: "0") + UInt8(value / 10))
        append(UInt8(ascii: "0") + UInt8(value % 10))
    }
}
