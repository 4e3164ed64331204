internal import DatasetReader
internal import MapReduce
internal import TableIO

/// How a column writes times. A column whose cells fit both formats holds numbers.
enum TimeFormat: Int, CaseIterable, Codable {
    case numbers, dateTimes
}

/// A part's cells of a time column, parsed in every format that fits. The format is chosen later, from all parts.
struct TimeCells {
    private let numbers: [Double]?
    private let dateTimes: [Double]?

    init(_ column: Column) {
        numbers = column.asNumbers()
        dateTimes = if case .dateTimes(let seconds) = ColumnTimes(dateTimes: column) { seconds } else { nil }
    }

    /// Whether a number in a column that was only detected is a moment: a Unix time from 1973 on, a day such as
    /// 20250131, or a year. Other numbers are durations, such as days until an event.
    static func isMoment(_ number: Double, in column: String) -> Bool {
        let isYear = ColumnName.snakeCased(column).split(separator: "_").contains { $0 == "year" || $0 == "yr" }
        return number >= 1e8 || (15_000_101...21_001_231).contains(number) || isYear && (1500...2100).contains(number)
    }

    /// The times of a column in several splits, one after another. Nil unless all have times of one format.
    static func times(in columns: [Column], named name: String, isSpecified: Bool) -> [Double]? {
        let cells = columns.map(TimeCells.init)
        guard let format = TimeFormat.allCases.first(where: { format in cells.allSatisfy { $0[format] != nil } })
        else { return nil }
        let times = cells.flatMap { $0[format]! }
        guard let first = times.lazy.filter({ !$0.isNaN }).min() else { return nil }
        return isSpecified || format == .dateTimes || isMoment(first, in: name) ? times : nil
    }

    /// The times, with NaN for missing cells, or nil if a cell does not fit the format.
    subscript(format: TimeFormat) -> [Double]? { format == .numbers ? numbers : dateTimes }
}

/// The earliest time of a split.
struct SplitStart: Codable {
    let format: TimeFormat
    let time: Double
    fileprivate let ordinal: Int
    /// The time as written in the first row that has it.
    let text: String
}

/// The format and the earliest time of a column in one split.
struct TimeSummary: Mergeable {
    /// The formats that all cells fit, in order of preference.
    private var formats: [TimeFormat]
    private var starts: [SplitStart]

    init(_ cells: TimeCells, of split: Dataset.Split, column: String) {
        formats = TimeFormat.allCases.filter { cells[$0] != nil }
        starts = formats.compactMap { format in
            let times = cells[format]!
            let first = times.indices.lazy.filter { !times[$0].isNaN }.min { times[$0] < times[$1] }
            return first.map { row in
                SplitStart(
                    format: format, time: times[row], ordinal: split.ordinal(row),
                    text: split.table.times(column).text(row) ?? "")
            }
        }
    }

    mutating func merge(_ other: TimeSummary) {
        let all = starts + other.starts
        formats = formats.filter(other.formats.contains)
        starts = formats.compactMap { format in
            all.filter { $0.format == format }.min { ($0.time, $0.ordinal) < ($1.time, $1.ordinal) }
        }
    }

    /// Nil if any cell is not a time.
    var format: TimeFormat? { formats.first }

    /// Nil if there are no times.
    var start: SplitStart? { starts.first { $0.format == format } }
}
