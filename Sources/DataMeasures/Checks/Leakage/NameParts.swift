internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// Splits names such as file paths and identifiers into runs of letters and runs of digits.
enum NameParts {
    /// The part at one position of every name.
    struct Part: Sendable {
        /// The position, counting from 1. Negative positions count from the end.
        let position: Int
        /// The code of each name's part. Names with too few parts share one code.
        let values: [Int32]
        let count: Int
    }

    /// The number of parts examined from each end.
    private static let maxParts = 8
    /// The maximum percentage of non-empty cells that need not look like names.
    private static let maxNonNamePercent = 10
    private static let maxLength = 256

    /// Returns whether the non-empty cells are mostly single ASCII words. Requiring ASCII excludes prose in scripts
    /// that are written without spaces.
    static func areNames(_ text: UTF8Column) -> Bool {
        text.withCells { cells in
            var (filled, others) = (0, 0)
            for row in 0..<text.count where !cells[row].isEmpty {
                filled += 1
                let cell = cells[row]
                if cell.count > maxLength || cell.contains(where: { $0 == 0x20 || $0 >= 0x80 }) { others += 1 }
            }
            return filled > 0 && others * 100 <= maxNonNamePercent * filled
        }
    }

    /// Returns the parts whose values repeat, since only those can predict a label.
    ///
    /// - Parameter fileNameOnly: Whether to ignore the directory and the file extension.
    static func of(_ text: UTF8Column, fileNameOnly: Bool) -> [Part] {
        var columns = [UTF8Column](repeating: UTF8Column(), count: 2 * maxParts)
        text.withCells { cells in
            var ranges: [Range<Int>] = []
            for row in 0..<text.count {
                let cell = cells[row]
                split(cell, fileNameOnly ? fileName(cell) : 0..<cell.count, &ranges)
                for position in 0..<maxParts {
                    let (first, last) = (position, ranges.count - 1 - position)
                    columns[position].append(first < ranges.count ? cell[ranges[first]] : cell[..<0])
                    columns[maxParts + position].append(last >= 0 ? cell[ranges[last]] : cell[..<0])
                }
            }
        }
        return columns.enumerated().compactMap { index, column in
            let codes = ValueCodes([Column(name: "", storage: .utf8(column))])
            guard codes.count > 1, codes.count * 2 <= text.count else { return nil }
            return Part(
                position: index < maxParts ? index + 1 : maxParts - index - 1, values: codes.codes[0],
                count: codes.count)
        }
    }

    /// Returns the range between the last slash and the extension.
    private static func fileName(_ path: UnsafeRawBufferPointer) -> Range<Int> {
        let start = path.lastIndex(of: UInt8(ascii: "/")).map { $0 + 1 } ?? 0
        let dot = path[start...].lastIndex(of: UInt8(ascii: "."))
        return start..<(dot ?? path.count)
    }

    private static func split(_ name: UnsafeRawBufferPointer, _ range: Range<Int>, _ parts: inout [Range<Int>]) {
        parts.removeAll(keepingCapacity: true)
        var start = range.lowerBound
        while start < range.upperBound {
            let kind = kind(name[start])
            var end = start + 1
            while end < range.upperBound, Self.kind(name[end]) == kind { end += 1 }
            if kind != .separator { parts.append(start..<end) }
            start = end
        }
    }

    private enum Kind { case letter, digit, separator }

    private static func kind(_ byte: UInt8) -> Kind {
        if byte.isASCIIDigit { return .digit }
        return byte >= 0x80 || byte.isASCIILetter ? .letter : .separator
    }
}
