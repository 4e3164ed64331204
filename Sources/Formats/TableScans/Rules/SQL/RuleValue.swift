internal import DatasetReader
internal import GRDBSQLite
internal import Glibc
internal import TableIO

/// A value that SQLite passes to a function of rules. Its bytes are borrowed for that call.
enum RuleValue {
    case null
    case integer(Int64)
    case real(Double)
    case text(UnsafeRawBufferPointer)
    case blob(UnsafeRawBufferPointer)
    /// The result of calculating with a word. Every comparison with it is false.
    case notANumber

    /// How one value relates to another.
    enum Order: Int {
        case less, equal, greater
        /// A word and a time, which differ without one coming first.
        case different
        /// A word and a number.
        case incomparable

        init<Value: Comparable>(_ a: Value, _ b: Value) { self = a < b ? .less : a == b ? .equal : .greater }

        fileprivate var reversed: Order { self == .less ? .greater : self == .greater ? .less : self }
    }

    /// SQLite has no NaN, so this blob stands for it. A report shows it as the value of an aggregate.
    private static let notANumberText: StaticString = "not a number"

    @inline(__always)
    init(_ value: OpaquePointer?) {
        switch sqlite3_value_type(value) {
        case SQLITE_NULL: self = .null
        case SQLITE_INTEGER: self = .integer(sqlite3_value_int64(value))
        case SQLITE_FLOAT: self = .real(sqlite3_value_double(value))
        case let type:
            // `sqlite3_value_text` would copy the bytes to end them with a NUL.
            let bytes = UnsafeRawBufferPointer(start: sqlite3_value_blob(value), count: Int(sqlite3_value_bytes(value)))
            self =
                type == SQLITE_TEXT
                ? .text(bytes) : Self.notANumberText.withUTF8Buffer(bytes.elementsEqual) ? .notANumber : .blob(bytes)
        }
    }

    /// Makes this the result of a function.
    @inline(__always)
    func give(to context: OpaquePointer?) {
        let copy = unsafeBitCast(-1, to: sqlite3_destructor_type.self)
        switch self {
        case .null: sqlite3_result_null(context)
        case .integer(let value): sqlite3_result_int64(context, value)
        case .real(let value): sqlite3_result_double(context, value)
        // SQLite takes an empty buffer without an address for null.
        case .text(let bytes) where bytes.isEmpty: sqlite3_result_text(context, "", 0, copy)
        case .blob(let bytes) where bytes.isEmpty: sqlite3_result_zeroblob(context, 0)
        case .text(let bytes):
            let start = bytes.assumingMemoryBound(to: CChar.self).baseAddress
            sqlite3_result_text64(context, start, UInt64(bytes.count), copy, UInt8(SQLITE_UTF8))
        case .blob(let bytes): sqlite3_result_blob64(context, bytes.baseAddress, UInt64(bytes.count), copy)
        case .notANumber:
            let text = Self.notANumberText
            sqlite3_result_blob(context, text.utf8Start, Int32(text.utf8CodeUnitCount), nil)
        }
    }

    /// The value as a number or null. A text may spell a number or a boolean, and anything else is `notANumber`.
    @inline(__always)
    var numeric: RuleValue {
        switch self {
        case .null, .integer, .real, .notANumber: self
        case .blob: .notANumber
        case .text(let bytes): Self.number(spelledBy: bytes)
        }
    }

    var double: Double? {
        switch self {
        case .integer(let value): Double(value)
        case .real(let value): value
        default: nil
        }
    }

    /// Whether a text is neither a number, a boolean nor a time.
    static func isWord(_ text: String) -> Bool {
        Array(text.utf8).withUnsafeBytes {
            number(spelledBy: $0).double == nil && Instant($0) == nil && Instant.timeOfDay($0) == nil
        }
    }

    /// Compares two values that are not null. Times are instants, and a text that spells a number is that number beside
    /// another number.
    @inline(__always)
    func order(_ other: RuleValue) -> Order {
        switch (self, other) {
        case (.text(let a), .text(let b)): Self.order(ofTexts: a, b)
        case (.blob(let a), .blob(let b)): Self.order(ofBytes: a, b)
        case (.text, .blob), (.blob, .text): .different
        default: Self.order(ofNumbers: numeric, other.numeric)
        }
    }

    /// A total order of texts: first the instants, then the times of day, and then all others.
    static func collate(_ a: UnsafeRawBufferPointer, _ b: UnsafeRawBufferPointer) -> Order {
        func order<Key: Comparable>(_ a: Key?, _ b: Key?) -> Order? {
            guard let a else { return b == nil ? nil : .greater }
            return b.map { Order(a, $0) } ?? .less
        }
        return order(Instant(a), Instant(b)) ?? order(Instant.timeOfDay(a), Instant.timeOfDay(b))
            ?? Self.order(ofBytes: a, b)
    }

    static func order(ofBytes a: UnsafeRawBufferPointer, _ b: UnsafeRawBufferPointer) -> Order {
        let length = min(a.count, b.count)
        let difference = length == 0 ? 0 : memcmp(a.baseAddress!, b.baseAddress!, length)
        return difference == 0 ? Order(a.count, b.count) : Order(difference, 0)
    }

    private static func order(ofTexts a: UnsafeRawBufferPointer, _ b: UnsafeRawBufferPointer) -> Order {
        switch (Instant(a), Instant(b)) {
        case (let first?, let second?): return Order(first, second)
        case (let first?, nil): return Instant(startOf: b).map { Order(first, $0) } ?? .different
        case (nil, let second?): return Instant(startOf: a).map { Order($0, second) } ?? .different
        case (nil, nil):
            guard let first = Instant.timeOfDay(a), let second = Instant.timeOfDay(b) else {
                return order(ofBytes: a, b)
            }
            return Order(first, second)
        }
    }

    @inline(__always)
    private static func order(ofNumbers a: RuleValue, _ b: RuleValue) -> Order {
        switch (a, b) {
        case (.integer(let a), .integer(let b)): Order(a, b)
        case (.real(let a), .real(let b)): Order(a, b)
        case (.integer(let a), .real(let b)): order(a, b)
        case (.real(let a), .integer(let b)): order(b, a).reversed
        default: .incomparable
        }
    }

    /// Stays exact for integers that a double cannot hold.
    private static func order(_ integer: Int64, _ real: Double) -> Order {
        guard Double(integer) == real else { return Order(Double(integer), real) }
        return Int64(exactly: real).map { Order(integer, $0) } ?? .less
    }

    private static func number(spelledBy text: UnsafeRawBufferPointer) -> RuleValue {
        switch NumberParser.parse(text, readsCodes: true) {
        case .integer(let value): .integer(value)
        case .real(let value): .real(value)
        case .missing, .other: BooleanCells.value(of: text).map { .integer($0 ? 1 : 0) } ?? .notANumber
        }
    }
}
