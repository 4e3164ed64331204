internal import CoreAlgorithms
internal import QuorumCore

/// Builds a text column cell by cell. An empty cell may be null.
struct TextColumnBuilder {
    /// The finished cells, followed by the open cell, which is the one being parsed.
    private var bytes: [UInt8] = []
    private var offsets = CellOffsets()
    /// Empty until the first null, then one element per cell.
    private var validity: [Bool] = []
    /// Only used if `tracksOffsets`. It is not an optional because the nil check would copy it for every cell.
    private var sourceOffsets = SourceOffsets()
    private let tracksOffsets: Bool

    init(tracksOffsets: Bool) {
        self.tracksOffsets = tracksOffsets
    }

    /// Whether the open cell is valid UTF-8. The getter is mutating to avoid copying the builder out of its array.
    var openCellIsUTF8: Bool {
        mutating get { isUTF8(bytes.span.extracting(offsets[offsets.count - 1]..<bytes.count)) }
    }

    var openCell: [UInt8] { mutating get { Array(bytes[offsets[offsets.count - 1]...]) } }

    /// Whether the last cell has nothing but spaces.
    var lastIsBlank: Bool { bytes[offsets[offsets.count - 2]...].allSatisfy { $0 == .space } }

    /// Whether the last cell has no letters or digits, like the horizontal rule `-----`.
    var lastIsRule: Bool {
        bytes[offsets[offsets.count - 2]...].allSatisfy {
            $0 < 0x80 && !$0.isASCIIDigit && !(0x61...0x7A).contains($0 | 0x20)
        }
    }

    var lastIsNull: Bool { validity.last == false }

    /// Whether the last cell has these bytes. It is mutating to avoid copying the builder out of its array.
    mutating func lastEquals(_ other: [UInt8]) -> Bool {
        let start = offsets[offsets.count - 2]
        return bytes.count - start == other.count && bytes[start...].elementsEqual(other)
    }

    /// A cell counted from the end: -1 is the last one.
    func text(_ index: Int) -> String {
        let end = offsets.count + index
        return String(decoding: bytes[offsets[end - 1]..<offsets[end]], as: UTF8.self)
    }

    /// Reserves capacity for `factor` times the current size.
    mutating func reserve(_ factor: Double) {
        bytes.reserveLargeCapacity(Int(Double(bytes.count) * factor))
        offsets.reserveCapacity(Int(Double(offsets.count) * factor))
    }

    /// Appends bytes found at `offset` in the text to the open cell.
    mutating func append(_ part: UnsafeBufferPointer<UInt8>, at offset: Int) {
        bytes.append(contentsOf: part)
        if tracksOffsets { sourceOffsets.append(count: part.count, at: offset) }
    }

    /// Appends one column of the rows. No cell may be open.
    mutating func append(_ column: Int, of rows: SimpleRows, in text: UnsafeRawBufferPointer) {
        let cellCount = offsets.count - 1
        let hasNulls = GatheredCells.append(rows.count, from: text, maxLength: rows.byteCount, to: &bytes, &offsets) {
            rows[$0, column]
        }
        guard hasNulls || !validity.isEmpty else { return }
        if validity.isEmpty { validity = Array(repeating: true, count: cellCount) }
        validity += [Bool].tabulating(rows.count) { !rows[$0, column].isEmpty }
    }

    /// Restores the quotes around the open cell's content. `quotes` has their offsets in the text.
    mutating func quoteOpenCell(_ quotes: Range<Int>) {
        let start = offsets[offsets.count - 1]
        bytes.insert(.quote, at: start)
        bytes.append(.quote)
        guard tracksOffsets else { return }
        sourceOffsets.insert(at: quotes.lowerBound, before: start)
        sourceOffsets.append(count: 1, at: quotes.upperBound)
    }

    /// - Parameters:
    ///   - isNull: whether the cell is null if it is empty.
    ///   - offset: where it ends in the text.
    mutating func endCell(isNull: Bool, at offset: Int) {
        if tracksOffsets { sourceOffsets.endCell(at: offset) }
        endCell(isNull: isNull)
    }

    /// Adds a cell that is not in the text.
    mutating func appendMissingCell() {
        if tracksOffsets { sourceOffsets.endMissingCell() }
        endCell(isNull: true)
    }

    private mutating func endCell(isNull: Bool) {
        let isNull = isNull && bytes.count == offsets[offsets.count - 1]
        if isNull, validity.isEmpty { validity = Array(repeating: true, count: offsets.count - 1) }
        offsets.append(bytes.count)
        if isNull || !validity.isEmpty { validity.append(!isNull) }
    }

    /// Inserts null cells before the last cell.
    mutating func insertNulls(_ count: Int) {
        if validity.isEmpty { validity = Array(repeating: true, count: offsets.count - 1) }
        validity.insert(contentsOf: repeatElement(false, count: count), at: validity.count - 1)
        let start = offsets[offsets.count - 2]
        let end = offsets[offsets.count - 1]
        offsets.removeLast()
        offsets.append(count: count + 1) { $0 < count ? start : end }
        if tracksOffsets { sourceOffsets.insertMissingCells(count) }
    }

    /// Removes the last cell. No cell may be open.
    mutating func removeLast() {
        offsets.removeLast()
        bytes.removeLast(bytes.count - offsets[offsets.count - 1])
        if !validity.isEmpty { validity.removeLast() }
        if tracksOffsets { sourceOffsets.removeCells(after: offsets.count - 1, bytes: bytes.count) }
    }

    /// Removes and returns the first `rows` cells, keeping the rest and any open cell.
    mutating func take(_ rows: Int, name: String) -> Column {
        // Move the buffers into the result and copy back only the small remainder.
        var taken = TextColumnBuilder(tracksOffsets: tracksOffsets)
        swap(&taken, &self)
        let end = taken.offsets[rows]
        if end < taken.bytes.count {
            bytes.append(contentsOf: taken.bytes[end...])
            taken.bytes.removeSubrange(end...)
        }
        if rows + 1 < taken.offsets.count {
            offsets = CellOffsets(taken.offsets[rows...].map { $0 - end })
            taken.offsets.removeLast(taken.offsets.count - rows - 1)
        }
        if rows < taken.validity.count {
            if taken.validity[rows...].contains(false) { validity = Array(taken.validity[rows...]) }
            taken.validity.removeSubrange(rows...)
        }
        var column = Column(
            name: name, storage: .utf8(UTF8Column(bytes: taken.bytes, bounds: taken.offsets)),
            validity: taken.validity.contains(false) ? taken.validity : [])
        if tracksOffsets {
            column.sourceOffsets = taken.sourceOffsets.take(rows, bytes: end)
            sourceOffsets = taken.sourceOffsets
        }
        return column
    }
}
