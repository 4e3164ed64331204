internal import CArrow
internal import CoreAlgorithms

/// Accumulates Arrow batches into one column.
struct ColumnBuilder {
    private enum Kind {
        case texts, binary, int64, float64, bool
    }

    /// Caps preallocation.
    private static let maxExpectedBytes = 1 << 30

    let name: String
    /// Whether invalid UTF-8 was replaced in this column.
    private(set) var hasReplacedText = false
    private let kind: Kind
    private let isNested: Bool
    private let isString: Bool
    /// Each kind has its own arrays, so that they grow in place.
    private var bytes: [UInt8] = []
    private var offsets = CellOffsets()
    private var integers: [Int64] = []
    private var reals: [Double] = []
    private var flags: [Bool] = []
    private var rows = 0
    private let expectedRows: Int
    private var validity: [Bool] = []
    /// Each is nil once a batch has come without it.
    private var dictionary: DictionaryBuilder? = DictionaryBuilder()
    private var seconds: [Double]? = []

    init(_ column: quorum_column, expectedRows: Int = 0) {
        name = String(cString: column.name)
        isNested = column.is_nested
        isString = column.is_string
        self.expectedRows = max(0, expectedRows)
        switch column.type {
        case quorum_column_int64:
            kind = .int64
            integers.reserveLargeCapacity(self.expectedRows)
        case quorum_column_float64:
            kind = .float64
            reals.reserveLargeCapacity(self.expectedRows)
        case quorum_column_bool:
            kind = .bool
            flags.reserveLargeCapacity(self.expectedRows)
        default:
            kind = column.type == quorum_column_binary ? .binary : .texts
            offsets.reserveCapacity(self.expectedRows + 1)
        }
    }

    mutating func append(_ column: quorum_column, rows count: Int) {
        appendValidity(column.validity, rows: count)
        if column.has_replaced_text { hasReplacedText = true }
        rows += count
        if dictionary?.append(column, rows: count) == false { dictionary = nil }
        if let more = column.seconds {
            seconds?.reserveLargeCapacity(expectedRows)
            seconds? += UnsafeBufferPointer(start: more, count: count)
        } else {
            seconds = nil
        }
        switch kind {
        case .texts where column.indices != nil: appendDecodedTexts(column, count)
        case .texts, .binary: appendTexts(column, count)
        case .int64: integers.append(contentsOf: cells(of: column, as: Int64.self, count))
        case .float64: reals.append(contentsOf: cells(of: column, as: Double.self, count))
        case .bool: flags.append(contentsOf: cells(of: column, as: Bool.self, count))
        }
    }

    private mutating func appendTexts(_ column: quorum_column, _ count: Int) {
        let source = UnsafeBufferPointer(start: column.offsets, count: count + 1)
        guard let first = source.first, let last = source.last, last > first else {
            offsets.append(count: count) { [end = bytes.count] _ in end }
            return
        }
        if bytes.isEmpty { bytes.reserveLargeCapacity(expectedBytes(Int(last - first), rows: count)) }
        let base = column.values.assumingMemoryBound(to: UInt8.self)
        let shift = bytes.count - Int(first)
        bytes.append(contentsOf: UnsafeBufferPointer(start: base + Int(first), count: Int(last - first)))
        offsets.append(count: count) { Int(source[$0 + 1]) &+ shift }
    }

    private mutating func appendDecodedTexts(_ column: quorum_column, _ count: Int) {
        let null = Int(column.dictionary_count)
        // The padding lets the last values be copied as fast as the others.
        var values = UTF8Column()
        for index in 0..<null { values.append(column.text(index)) }
        values.append([])
        values.append(repeatElement(0, count: GatheredCells.padding))
        values.withCells { cells in
            let ranges = [Range<Int>]((0...null).lazy.map(cells.range))
            @inline(__always) func range(_ row: Int) -> Range<Int> {
                ranges[column.validity?[row] == 0 ? null : Int(column.indices[row])]
            }
            let length = (0..<count).reduce(0) { $0 + range($1).count }
            if bytes.isEmpty { bytes.reserveLargeCapacity(expectedBytes(length, rows: count)) }
            GatheredCells.append(count, from: cells.bytes, maxLength: length, to: &bytes, &offsets, range)
        }
    }

    /// Extrapolates the total text size from the first batch, plus 5% to avoid reallocating.
    private func expectedBytes(_ bytes: Int, rows: Int) -> Int {
        let perRow = Double(bytes) / Double(max(1, rows))
        return min(Self.maxExpectedBytes, Int(perRow * Double(max(rows, expectedRows)) * 1.05))
    }

    consuming func finish() -> Column {
        let storage: Column.Storage =
            switch kind {
            case .texts: .utf8(UTF8Column(bytes: bytes, bounds: offsets))
            case .binary: .binary(UTF8Column(bytes: bytes, bounds: offsets))
            case .int64: .int64(integers)
            case .float64: .float64(reals)
            case .bool: .bool(flags)
            }
        var column = Column(name: name, storage: storage, validity: validity)
        column.dictionary = dictionary?.finish()
        if let seconds {
            column.typedCache.value {
                let kinds = [TypedCells.Kind].tabulating(seconds.count) {
                    seconds[$0].isNaN ? .null : .init(time: seconds[$0])
                }
                return TypedCells(kinds: kinds, reals: column.hasValues ? seconds : [])
            }
        }
        return column.markedNested(isNested)
            .stored(as: isString || isNested ? Array(repeating: isNested ? .nested : .string, count: rows) : [])
    }

    private func cells<Cell>(of column: quorum_column, as type: Cell.Type, _ count: Int) -> UnsafeBufferPointer<Cell> {
        UnsafeBufferPointer(
            start: column.values?.assumingMemoryBound(to: type), count: column.values == nil ? 0 : count)
    }

    /// `validity` stays empty until the first null.
    private mutating func appendValidity(_ bytes: UnsafePointer<UInt8>?, rows count: Int) {
        if let bytes {
            if validity.isEmpty { validity = Array(repeating: true, count: rows) }
            validity.append(contentsOf: [Bool].tabulating(count) { bytes[$0] != 0 })
        } else if !validity.isEmpty {
            validity.append(contentsOf: repeatElement(true, count: count))
        }
    }
}
