package import CoreAlgorithms
internal import Synchronization

/// Byte strings stored contiguously in one buffer, as in Arrow.
///
/// A column that repeats the text of others is composed from them instead, so that the text is in memory only once.
/// Read cells with `withCells` or `cell`, which work for both kinds without a copy of the column.
public struct UTF8Column: Sendable {
    /// Empty if the column is composed.
    @usableFromInline private(set) var stored: [UInt8]
    @usableFromInline private(set) var composition: Composition?
    @usableFromInline package private(set) var bounds: CellOffsets
    private var widened = WidenedOffsets()

    private final class WidenedOffsets: Sendable {
        /// Those that `offsets` has been asked for so far.
        let values = Mutex<[Int]>([])
    }

    /// `count + 1` offsets; row `i` is `bytes[offsets[i]..<offsets[i + 1]]`.
    public var offsets: [Int] {
        widened.values.withLock { values in
            if values.count < bounds.count { values += bounds[values.count...] }
            return values
        }
    }

    @usableFromInline
    final class Composition: Sendable {
        let texts: any ComposedTexts
        /// The whole buffer, once it has been asked for.
        let bytes = Mutex<[UInt8]?>(nil)

        init(_ texts: any ComposedTexts) { self.texts = texts }
    }

    public init() {
        stored = []
        bounds = CellOffsets()
    }

    /// - Precondition: `offsets` starts at 0, never decreases, and ends at `bytes.count`.
    public init(bytes: [UInt8], offsets: [Int]) {
        precondition(offsets.first == 0 && offsets.last == bytes.count, "offsets do not span the bytes")
        self.init(bytes: bytes, bounds: CellOffsets(offsets))
    }

    init(bytes: [UInt8], bounds: CellOffsets) {
        stored = bytes
        self.bounds = bounds
    }

    public init(_ strings: some Sequence<String>) {
        self.init()
        for string in strings { append(string.utf8) }
    }

    /// - Parameter offsets: Those that the texts would have if they were stored.
    package init(composing texts: any ComposedTexts, offsets: [Int]) {
        stored = []
        composition = Composition(texts)
        bounds = CellOffsets(offsets)
    }

    /// All cells, back to back.
    @inlinable public var bytes: [UInt8] { composition == nil ? stored : composedBytes }

    @usableFromInline var composedBytes: [UInt8] {
        composition!.bytes.withLock { bytes in
            if bytes == nil { bytes = rows(Array(0..<count)).stored }
            return bytes!
        }
    }

    package var composedTexts: (any ComposedTexts)? { composition?.texts }

    @inlinable public var count: Int { bounds.endIndex - 1 }

    /// Returns whether two stored columns have the same cells. That takes no time if they share their buffers.
    package func hasCells(of other: UTF8Column) -> Bool {
        composition == nil && other.composition == nil && stored == other.stored && bounds.low == other.bounds.low
            && bounds.wraps == other.bounds.wraps
    }

    /// The length of all cells together.
    package var byteCount: Int { bounds[count] }

    public mutating func append(_ row: some Sequence<UInt8>) { appendCell(row) }

    /// Other modules call the generic `append` unspecialised, which takes ten times as long for a short cell.
    package mutating func append(_ row: UnsafeRawBufferPointer) { appendCell(row) }

    private mutating func appendCell(_ row: some Sequence<UInt8>) {
        if composition != nil {
            stored = composedBytes
            composition = nil
        }
        stored.append(contentsOf: row)
        bounds.append(stored.count)
        if !isKnownUniquelyReferenced(&widened) { widened = WidenedOffsets() }
    }

    /// - Parameter progress: The share of the final size that the column is expected to have afterwards.
    mutating func append(contentsOf other: UTF8Column, progress: Double) {
        precondition(composition == nil, "a composed column does not grow")
        let start = stored.count
        stored.append(contentsOf: other.bytes, progress: progress)
        bounds.append(count: other.count) { start + other.bounds[$0 + 1] }
        widened = WidenedOffsets()
    }

    @inlinable
    public func range(_ row: Int) -> Range<Int> { bounds[row]..<bounds[row + 1] }

    /// The bytes of a row. Their indices may start anywhere.
    @inlinable
    package func cell(_ row: Int) -> ArraySlice<UInt8> {
        composition == nil ? stored[range(row)] : withCells { Array($0[row])[...] }
    }

    /// - Parameter target: Exactly as long as the row's text, which is not empty.
    package func copy(_ row: Int, to target: UnsafeMutableRawBufferPointer) {
        guard let composition else { return withCells { target.copyMemory(from: $0[row]) } }
        composition.texts.write(row, to: target)
    }

    /// Announces that a row will be read without those around it.
    package func prefetch(_ row: Int) {
        guard let composition else { return stored.withUnsafeBytes { $0.prefetch(range(row)) } }
        composition.texts.prefetch(row)
    }

    public func string(_ row: Int) -> String { String(decoding: cell(row), as: UTF8.self) }
}
