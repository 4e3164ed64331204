internal import CoreAlgorithms
internal import TableIO

/// Texts that were taken from the cells of another column, such as the replies in a column of chats.
///
/// Each text is kept as a script of where its pieces stand in its cell. A script is the text's length, followed by
/// steps that each have a literal, a number of the cell's bytes to skip, and a number to copy. Numbers are in LEB128.
struct QuotedTexts: ComposedTexts {
    /// A piece is found by its first bytes, which are compared as one number.
    private static let minPieceBytes = MemoryLayout<UInt64>.size
    /// A search that fails reads the rest of the cell, so only a few are allowed.
    private static let maxFailedSearches = 8

    private let source: UTF8Column
    private let scripts: UTF8Column

    /// - Parameter scripts: The result of `script(of:quoting:)` for each cell of `source`.
    static func column(scripts: UTF8Column, source: UTF8Column) -> UTF8Column {
        var offsets = [0]
        offsets.reserveCapacity(scripts.count + 1)
        scripts.withCells { scripts in
            for row in 0..<source.count {
                var script = scripts[row]
                offsets.append(offsets[row] + (script.isEmpty ? 0 : script.takeNumber()))
            }
        }
        return UTF8Column(composing: QuotedTexts(source: source, scripts: scripts), offsets: offsets)
    }

    /// Any text has a script. It is short if the text's lines stand in the cell in the same order, and empty if the
    /// text is.
    ///
    /// - Complexity: O(*n*) in the size of the text and the cell.
    static func script(of text: UnsafeRawBufferPointer, quoting cell: UnsafeRawBufferPointer) -> [UInt8] {
        guard !text.isEmpty else { return [] }
        var script: [UInt8] = []
        script.appendNumber(text.count)
        var (written, position, consumed, failures) = (0, 0, 0, 0)
        func appendStep(skipping skipped: Int, copying copied: Int) {
            script.appendNumber(position - written)
            script += text[written..<position]
            script.appendNumber(skipped)
            script.appendNumber(copied)
            (written, position, consumed) = (position + copied, position + copied, consumed + skipped + copied)
        }
        while position + minPieceBytes <= text.count, failures < maxFailedSearches {
            if let escaped = text[position..<position + minPieceBytes].lastIndex(where: isEscaped) {
                position = escaped + 1
                continue
            }
            let (piece, rest) = (word(of: text, at: position), UnsafeRawBufferPointer(rebasing: cell[consumed...]))
            guard
                let skipped = rest.indices.dropLast(minPieceBytes - 1).first(where: { word(of: rest, at: $0) == piece })
            else {
                (position, failures) = (position + minPieceBytes, failures + 1)
                continue
            }
            let copied = sharedStart(.init(rebasing: text[position...]), .init(rebasing: rest[skipped...]))
            appendStep(skipping: skipped, copying: copied)
        }
        position = text.count
        if written < position { appendStep(skipping: 0, copying: 0) }
        return script
    }

    /// Whether JSON writes the byte as an escape, so that it cannot be found in a cell.
    private static func isEscaped(_ byte: UInt8) -> Bool {
        byte < 0x20 || byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "\\")
    }

    private static func word(of bytes: UnsafeRawBufferPointer, at offset: Int) -> UInt64 {
        bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
    }

    private static func sharedStart(_ a: UnsafeRawBufferPointer, _ b: UnsafeRawBufferPointer) -> Int {
        let limit = min(a.count, b.count)
        var count = 0
        while count + 8 <= limit, word(of: a, at: count) == word(of: b, at: count) { count += 8 }
        while count < limit, a[count] == b[count] { count += 1 }
        return count
    }

    func write(_ row: Int, to cell: UnsafeMutableRawBufferPointer) {
        source.withCells { sources in
            scripts.withCells { scripts in
                var script = scripts[row]
                var source = sources[row]
                var unwritten = cell
                _ = script.takeNumber()
                while !script.isEmpty {
                    let literalBytes = script.takeNumber()
                    script.move(literalBytes, to: &unwritten)
                    source.skip(script.takeNumber())
                    source.move(script.takeNumber(), to: &unwritten)
                }
            }
        }
    }

    func prefetch(_ row: Int) {
        source.prefetch(row)
        scripts.prefetch(row)
    }
}

extension [UInt8] {
    fileprivate mutating func appendNumber(_ number: Int) {
        var rest = number
        while rest >= 0x80 {
            append(UInt8(truncatingIfNeeded: rest) | 0x80)
            rest >>= 7
        }
        append(UInt8(rest))
    }
}

extension UnsafeRawBufferPointer {
    fileprivate mutating func skip(_ length: Int) {
        precondition(length <= count)
        self = UnsafeRawBufferPointer(rebasing: self[length...])
    }

    fileprivate mutating func takeNumber() -> Int {
        var number = 0
        var length = 0
        repeat {
            number |= Int(self[length] & 0x7F) &<< (7 * length)
            length += 1
        } while self[length - 1] >= 0x80
        skip(length)
        return number
    }

    /// Copies the first bytes, and advances both buffers past them.
    fileprivate mutating func move(_ length: Int, to target: inout UnsafeMutableRawBufferPointer) {
        precondition(length <= target.count)
        let start = self
        skip(length)
        target.copyMemory(from: UnsafeRawBufferPointer(rebasing: start[..<length]))
        target = UnsafeMutableRawBufferPointer(rebasing: target[length...])
    }
}
