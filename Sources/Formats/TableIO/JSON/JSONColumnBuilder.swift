internal import QuorumCore

/// Collects the values of one key in the narrowest type that fits them all: boolean, integer, double or text.
///
/// Mixed types, nested values and integers beyond `Int64` produce a column of JSON text.
struct JSONColumnBuilder {
    private enum Kind { case none, bool, int64, float64, utf8 }

    let key: [UInt8]
    /// Which array below holds the values; `none` while all are null. Separate arrays grow in place, which enum
    /// payloads would not.
    private var kind = Kind.none
    private var bools: [Bool] = []
    private var integers: [Int64] = []
    private var reals: [Double] = []
    private var bytes: [UInt8] = []
    private var offsets = [0]
    private var validity: [Bool] = []
    /// Empty unless the kind is text.
    private var storedTypes: [Column.StoredType] = []
    private var hasNull = false
    private var isNested = false
    /// Whether doubles were converted to text, in which case integers among them now read `1.0`.
    private(set) var hasDoublesAsText = false
    /// Nil unless offsets are tracked.
    private var sourceOffsets: SourceOffsets?

    /// - Parameter tracksOffsets: whether to record the source offsets of strings. Other values then become null.
    init(key: [UInt8], tracksOffsets: Bool = false) {
        self.key = key
        if tracksOffsets { sourceOffsets = SourceOffsets() }
    }

    var name: String { String(decoding: key, as: UTF8.self) }
    var count: Int { validity.count }

    /// Reserves room for `factor` times as much text.
    mutating func reserve(_ factor: Int) { bytes.reserveCapacity(bytes.count * factor) }

    /// Adds nulls until there are `rows` rows.
    mutating func fill(to rows: Int) {
        while validity.count < rows { appendNull() }
    }

    /// Adds the value at the cursor.
    mutating func read(_ cursor: inout JSONCursor) throws(JSONError) {
        let start = cursor.position
        if sourceOffsets != nil, cursor.peek != .quote {
            try cursor.skipValue()
            return appendNull()
        }
        switch cursor.peek {
        case .quote:
            widen(.utf8)
            try cursor.readString(into: &bytes)
            sourceOffsets?.appendCell(readBy: cursor, from: start)
            finishText(.string)
        case UInt8(ascii: "{"), UInt8(ascii: "["):
            widen(.utf8)
            isNested = true
            try cursor.readCompact(into: &bytes)
            finishText(.nested)
        case UInt8(ascii: "t"), UInt8(ascii: "f"), UInt8(ascii: "n"):
            if let value = try cursor.readLiteral() { append(value) } else { appendNull() }
        default:
            switch try cursor.readNumber() {
            case .int(let value): append(value)
            case .double(let value): append(value)
            case .large: append(text: cursor.slice(from: start))
            case .notANumber: appendNull()
            }
        }
    }

    consuming func finish() -> Column {
        let storage: Column.Storage =
            switch kind {
            case .none: .utf8(UTF8Column(bytes: [], offsets: Array(repeating: 0, count: count + 1)))
            case .bool: .bool(bools)
            case .int64: .int64(integers)
            case .float64: .float64(reals)
            case .utf8: .utf8(UTF8Column(bytes: bytes, offsets: offsets))
            }
        var column = Column(name: name, storage: storage, validity: hasNull ? validity : []).markedNested(isNested)
        column.sourceOffsets = sourceOffsets
        return column.stored(as: storedTypes)
    }
}

extension JSONColumnBuilder {
    private mutating func appendNull() {
        validity.append(false)
        hasNull = true
        sourceOffsets?.endMissingCell()
        switch kind {
        case .none: break
        case .bool: bools.append(false)
        case .int64: integers.append(0)
        case .float64: reals.append(0)
        case .utf8:
            offsets.append(bytes.count)
            storedTypes.append(.unspecified)
        }
    }

    private mutating func append(_ value: Bool) {
        if kind == .none { widen(.bool) }
        guard kind == .bool else { return appendAsText(value ? "true" : "false") }
        bools.append(value)
        validity.append(true)
    }

    private mutating func append(_ value: Int64) {
        if kind == .none { widen(.int64) }
        switch kind {
        case .int64: integers.append(value)
        case .float64: reals.append(Double(value))
        default: return appendAsText(String(value))
        }
        validity.append(true)
    }

    private mutating func append(_ value: Double) {
        if kind == .none || kind == .int64 { widen(.float64) }
        guard kind == .float64 else { return appendAsText(String(value)) }
        reals.append(value)
        validity.append(true)
    }

    private mutating func append(text: UnsafeBufferPointer<UInt8>) {
        widen(.utf8)
        bytes.append(contentsOf: text)
        finishText(.numberOrBoolean)
    }

    private mutating func appendAsText(_ value: String) {
        widen(.utf8)
        bytes.append(contentsOf: value.utf8)
        finishText(.numberOrBoolean)
    }

    private mutating func finishText(_ type: Column.StoredType) {
        storedTypes.append(type)
        offsets.append(bytes.count)
        validity.append(true)
    }

    /// Converts the values so far to a wider type. Nulls are stored as false, zero or empty.
    private mutating func widen(_ wider: Kind) {
        guard kind != wider else { return }
        switch wider {
        case .none: break
        case .bool: bools = Array(repeating: false, count: count)
        case .int64: integers = Array(repeating: 0, count: count)
        case .float64: reals = kind == .int64 ? integers.map(Double.init) : Array(repeating: 0, count: count)
        case .utf8: convertToText()
        }
        if wider == .utf8 {
            bools = []
            reals = []
        }
        if wider != .int64 { integers = [] }
        kind = wider
    }

    private mutating func convertToText() {
        if kind == .float64 { hasDoublesAsText = true }
        storedTypes = Array(repeating: .numberOrBoolean, count: count)
        offsets.reserveCapacity(count + 1)
        for row in 0..<count {
            if validity[row] {
                switch kind {
                case .bool: bytes.append(contentsOf: (bools[row] ? "true" : "false").utf8)
                case .int64: bytes.append(contentsOf: String(integers[row]).utf8)
                case .float64: bytes.append(contentsOf: String(reals[row]).utf8)
                case .none, .utf8: break
                }
            }
            offsets.append(bytes.count)
        }
    }
}
