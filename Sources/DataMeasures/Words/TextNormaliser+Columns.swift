internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO
internal import TextSimilarity

extension TextNormaliser {
    /// Converts every cell to lowercase NFC, with white space trimmed and folded to single spaces.
    static func normalised(_ column: UTF8Column, threads: Int) -> UTF8Column {
        if isNormalised(column, threads: threads) { return column }
        let parts = threads == 1 ? 1 : threads * 4
        let length = (column.count + parts - 1) / max(parts, 1)
        let pieces = parallelMap(parts, threads: threads) { part in
            let start = min(part * length, column.count)
            return normalised(column, rows: start..<min(start + length, column.count))
        }
        guard pieces.count > 1 else { return pieces.first ?? UTF8Column() }
        var bytes: [UInt8] = []
        var offsets = [0]
        bytes.reserveCapacity(pieces.reduce(0) { $0 + $1.bytes.count })
        offsets.reserveCapacity(column.count + 1)
        for piece in pieces {
            let base = bytes.count
            bytes.append(contentsOf: piece.bytes)
            for offset in piece.offsets.dropFirst() { offsets.append(base + offset) }
        }
        return UTF8Column(bytes: bytes, offsets: offsets)
    }

    /// Whether the column is pure ASCII and already normalised.
    static func isNormalised(_ column: UTF8Column, threads: Int) -> Bool {
        let length = (column.count + threads - 1) / threads
        return parallelMap(threads, threads: threads) { part in
            isNormalised(column, rows: min(part * length, column.count)..<min((part + 1) * length, column.count))
        }.allSatisfy { $0 }
    }

    private static func isNormalised(_ column: UTF8Column, rows: Range<Int>) -> Bool {
        column.bytes.withUnsafeBytes { bytes in
            for row in rows {
                let cell = column.range(row)
                guard cell.isEmpty || bytes[cell.lowerBound] != 0x20 && bytes[cell.upperBound - 1] != 0x20 else {
                    return false
                }
            }
            // No cell starts or ends with a space, so two adjacent spaces must be in the same cell.
            let range = column.offsets[rows.lowerBound]..<column.offsets[rows.upperBound]
            return isNormalised(UnsafeRawBufferPointer(rebasing: bytes[range]))
        }
    }

    /// Whether a text is ASCII with no capitals and no white space other than single spaces.
    private static func isNormalised(_ text: UnsafeRawBufferPointer) -> Bool {
        let blockLength = 4096
        var position = 0
        while position + blockLength + 1 <= text.count {
            // The loop has no branches, so that the compiler can vectorise it.
            var violations: UInt64 = 0
            for offset in stride(from: position, to: position + blockLength, by: 8) {
                let word = text.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
                let next = text.loadUnaligned(fromByteOffset: offset + 1, as: UInt64.self)
                violations |= ASCIIWord.changed(word) | ASCIIWord.spaces(word) & ASCIIWord.spaces(next)
            }
            guard violations & ASCIIWord.highBits == 0 else { return false }
            position += blockLength
        }
        var previous: UInt8 = 0
        for byte in text[position...] {
            let isChanged = byte >= 0x80 || byte.isASCIIUppercase || byte &- 0x09 < 5
            if isChanged || byte == 0x20 && previous == 0x20 { return false }
            previous = byte
        }
        return true
    }

    private static func normalised(_ column: UTF8Column, rows: Range<Int>) -> UTF8Column {
        var offsets = [0]
        offsets.reserveCapacity(rows.count + 1)
        var bytes: [UInt8] = []
        bytes.reserveCapacity(column.offsets[rows.upperBound] - column.offsets[rows.lowerBound])
        column.bytes.withUnsafeBytes { source in
            for row in rows {
                append(UnsafeRawBufferPointer(rebasing: source[column.range(row)]), to: &bytes)
                offsets.append(bytes.count)
            }
        }
        return UTF8Column(bytes: bytes, offsets: offsets)
    }
}

/// Tests eight ASCII bytes at once (SWAR). Each result has the high bit set in every matching byte.
private enum ASCIIWord {
    static let highBits = broadcast(0x80)

    private static func broadcast(_ byte: UInt64) -> UInt64 { byte &* 0x0101_0101_0101_0101 }

    /// Matches bytes in `first...last`. The first sum sets the high bit from `first` on, and the second above `last`.
    private static func between(_ word: UInt64, _ first: UInt64, _ last: UInt64) -> UInt64 {
        (word &+ broadcast(0x80 - first)) & ~(word &+ broadcast(0x7F - last))
    }

    /// Matches bytes that normalisation may change: capitals, white space other than spaces, and non-ASCII bytes.
    static func changed(_ word: UInt64) -> UInt64 { word | between(word, 0x41, 0x5A) | between(word, 0x09, 0x0D) }

    static func spaces(_ word: UInt64) -> UInt64 { between(word, 0x20, 0x20) }
}
