internal import CoreAlgorithms

/// Byte strings stored contiguously in one buffer, as in Arrow.
public struct UTF8Column: Sendable {
    public private(set) var bytes: [UInt8]
    /// `count + 1` offsets; row `i` is `bytes[offsets[i]..<offsets[i + 1]]`.
    public private(set) var offsets: [Int]

    public init() {
        bytes = []
        offsets = [0]
    }

    /// - Precondition: `offsets` starts at 0, never decreases, and ends at `bytes.count`.
    public init(bytes: [UInt8], offsets: [Int]) {
        precondition(offsets.first == 0 && offsets.last == bytes.count, "offsets do not span the bytes")
        self.bytes = bytes
        self.offsets = offsets
    }

    public init(_ strings: some Sequence<String>) {
        self.init()
        for string in strings { append(string.utf8) }
    }

    @inlinable public var count: Int { offsets.count - 1 }

    public mutating func append(_ row: some Sequence<UInt8>) {
        bytes.append(contentsOf: row)
        offsets.append(bytes.count)
    }

    /// - Parameter progress: The share of the final size that the column is expected to have afterwards.
    mutating func append(contentsOf other: UTF8Column, progress: Double) {
        let start = bytes.count
        bytes.append(contentsOf: other.bytes, progress: progress)
        offsets += other.offsets.dropFirst().lazy.map { start + $0 }
    }

    @inlinable
    public func range(_ row: Int) -> Range<Int> { offsets[row]..<offsets[row + 1] }

    public func string(_ row: Int) -> String { String(decoding: bytes[range(row)], as: UTF8.self) }
}
