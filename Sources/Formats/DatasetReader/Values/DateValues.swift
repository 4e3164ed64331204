internal import MapReduce
internal import TableIO

/// The cells of a date or time column. Each distinct value is parsed once.
struct DateValues {
    /// The formats that occur.
    struct Summary: Mergeable, Sendable {
        /// Whether every cell is a date, a time or missing.
        private var areDates: Bool
        fileprivate var spellings: Set<ISO8601Cell.Spelling> = []
        fileprivate var mayBeSeasons = true
        /// The field orders seen in non-ISO dates.
        fileprivate(set) var orders: Set<LocalisedDate.Order> = []
        fileprivate(set) var missingMarkers: Set<[UInt8]> = []
        fileprivate(set) var format = DateTimeFormat()

        init(areDates: Bool) { self.areDates = areDates }

        mutating func merge(_ other: Summary) {
            areDates = areDates && other.areDates
            spellings.formUnion(other.spellings)
            mayBeSeasons = mayBeSeasons && other.mayBeSeasons
            orders.formUnion(other.orders)
            missingMarkers.formUnion(other.missingMarkers)
            format.merge(other.format)
        }

        /// False for bare times mixed with dates, day-first mixed with month-first dates, and apparent months that are
        /// all spans of two years, such as `2005-06`.
        var areConsistent: Bool {
            areDates && Set(spellings.map(\.hasDate)).count < 2 && (orders.isEmpty || haveDates)
                && !orders.isSuperset(of: [.dayMonthYear, .monthDayYear]) && !(orders == [.yearMonth] && mayBeSeasons)
        }

        /// Whether every value includes a date.
        var haveDates: Bool { !spellings.contains { !$0.hasDate } }

        /// Whether all values use the same ISO 8601 format.
        var haveOneSpelling: Bool { spellings.count == 1 && orders.isEmpty }
    }

    private enum Value {
        case dateTime(DateTimeValue)
        case localised(LocalisedDate)
        case missing
    }

    /// The number of cells to try before the whole column is encoded.
    private static let trialSize = 100

    /// The value code of each cell; -1 for nulls.
    let codes: [Int32]
    private var values: [Value] = []
    private(set) var summary = Summary(areDates: true)

    /// Returns nil if a value is not a date or time.
    init?(_ column: Column) {
        guard column.isUTF8 || !column.hasValues,
            column.count <= Self.trialSize || DateValues(column.rows(Array(0..<Self.trialSize))) != nil
        else { return nil }
        let encoded = ValueCodes([column])
        codes = encoded.codes[0]
        for code in 0..<Int32(encoded.count) {
            guard encoded.withValue(code, { add($0) }) else { return nil }
        }
    }

    private mutating func add(_ cell: UnsafeRawBufferPointer) -> Bool {
        if let text = ISO8601Cell(cell) {
            values.append(.dateTime(text.dateTime))
            summary.spellings.insert(text.spelling)
            summary.format.add(text.dateTime)
        } else if MissingMarker.matches(cell) {
            values.append(.missing)
            summary.missingMarkers.insert(Array(cell))
        } else if let date = LocalisedDate(cell) {
            values.append(.localised(date))
            summary.orders.insert(date.order)
            summary.mayBeSeasons = summary.mayBeSeasons && date.mayBeSeason
            // The precision depends only on the time of day.
            summary.format.add(date.dateTime(isDayFirst: false))
        } else {
            return false
        }
        return true
    }

    /// The values indexed by code, with nil for missing-value markers.
    ///
    /// - Parameter isDayFirst: how to read ambiguous dates.
    func dateTimes(isDayFirst: Bool) -> [DateTimeValue?] {
        values.map { value in
            switch value {
            case .dateTime(let dateTime): dateTime
            case .localised(let date): date.dateTime(isDayFirst: isDayFirst)
            case .missing: nil
            }
        }
    }
}
