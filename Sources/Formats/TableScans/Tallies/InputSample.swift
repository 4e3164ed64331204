internal import CoreAlgorithms
internal import MapReduce

/// The distinct inputs with the smallest hashes, each with a digest of its targets.
///
/// Two versions of a dataset sample the same inputs, so the samples show how many rows are new, and which of the
/// others have another label.
package struct InputSample: Mergeable, Equatable, Sendable {
    package struct Entry: Mergeable, Equatable, Sendable {
        /// The number of rows with the input, up to `maxRows`.
        package private(set) var rows: UInt8
        /// The sum of the hashes of their targets. A missing target adds nothing.
        package private(set) var targets: UInt16
        /// The target of all of these rows, or nil if they differ.
        fileprivate var onlyTarget: UInt16?

        fileprivate static let maxRows: UInt8 = 127

        package var hasConflict: Bool { onlyTarget == nil }

        package mutating func merge(_ other: Entry) {
            rows = min(Self.maxRows, rows + other.rows)
            targets = targets &+ other.targets
            if onlyTarget != other.onlyTarget { onlyTarget = nil }
        }

        /// Whether the sums of two entries are over the same number of rows.
        package func hasSameRows(as other: Entry) -> Bool { rows == other.rows && rows < Self.maxRows }
    }

    private static let size = 400
    private static let keyBytes = 6
    private static let entryBytes = 9

    /// By the leading bytes of the input's hash.
    package private(set) var entries: [UInt64: Entry] = [:]

    /// The largest key up to which the sample has every input.
    package var bound: UInt64 { entries.count < Self.size ? .max : entries.keys.max()! }

    /// The first keys. A baseline keeps a digest of each cell of their rows.
    package var probes: [UInt64] { Array(entries.keys.sorted().prefix(32)) }

    /// The probes that only one row has, each with that row.
    func probedRows(among inputs: [UInt64]) -> [(key: UInt64, row: Int)] {
        guard let last = probes.last else { return [] }
        return inputs.indices.compactMap { row in
            let key = inputs[row] >> UInt64(64 - 8 * Self.keyBytes)
            return key <= last && entries[key]!.rows == 1 ? (key, row) : nil
        }
    }

    /// - Parameter targets: 0 for a row without any.
    init(inputs: [UInt64], targets: [UInt64]) {
        var bound = UInt64.max
        for row in inputs.indices {
            let key = inputs[row] >> UInt64(64 - 8 * Self.keyBytes)
            guard key <= bound else { continue }
            let target = targets[row] == 0 ? 0 : UInt16(truncatingIfNeeded: targets[row] >> 48) | 1
            let entry = Entry(rows: 1, targets: target, onlyTarget: target)
            if let index = entries.index(forKey: key) {
                entries.values[index].merge(entry)
            } else {
                entries[key] = entry
            }
            if entries.count == 2 * Self.size { bound = trim() }
        }
        _ = trim()
    }

    package mutating func merge(_ other: InputSample) {
        entries.merge(other.entries)
        _ = trim()
    }

    /// - Returns: The new `bound`.
    private mutating func trim() -> UInt64 {
        guard entries.count > Self.size else { return bound }
        let last = entries.keys.sorted()[Self.size - 1]
        entries = entries.filter { $0.key <= last }
        return last
    }
}

/// The form in which baselines store a sample.
extension InputSample {
    /// For each entry: its key, its number of rows with a high bit for a conflict, and its targets. Big-endian.
    package var bytes: [UInt8] {
        entries.sorted { $0.key < $1.key }.flatMap { key, entry -> [UInt8] in
            let head: [UInt8] = (0..<Self.keyBytes).reversed().map { UInt8(truncatingIfNeeded: key >> UInt64(8 * $0)) }
            let count: UInt8 = entry.rows | (entry.hasConflict ? 0x80 : 0)
            let high = UInt8(entry.targets >> 8)
            let low = UInt8(entry.targets & 0xFF)
            return head + [count, high, low]
        }
    }

    package init?(bytes: [UInt8]) {
        guard bytes.count % Self.entryBytes == 0 else { return nil }
        for start in stride(from: 0, to: bytes.count, by: Self.entryBytes) {
            let rest = Array(bytes[start + Self.keyBytes..<start + Self.entryBytes])
            let targets = UInt16(rest[1]) << 8 | UInt16(rest[2])
            entries[bytes[start..<start + Self.keyBytes].reduce(0) { $0 << 8 | UInt64($1) }] = Entry(
                rows: rest[0] & Entry.maxRows, targets: targets, onlyTarget: rest[0] > Entry.maxRows ? nil : targets)
        }
    }
}
