internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO

/// Tests on the raw bytes of a cell.
enum CellText {
    /// Returns the missing-value marker that a cell has between any blanks and line breaks.
    static func marker(_ cell: UnsafeRawBufferPointer) -> MissingMarker? {
        func isBlank(_ byte: UInt8) -> Bool { byte == .space || byte == .tab || byte.endsLine }
        var text = cell.drop(while: isBlank)
        while text.last.map(isBlank) == true { text.removeLast() }
        return MissingMarker(UnsafeRawBufferPointer(rebasing: text))
    }

    /// Returns whether the cell stands for a missing value in any column.
    static func isMissing(_ cell: UnsafeRawBufferPointer) -> Bool { marker(cell)?.certainty == .certain }

    /// Returns whether the cell has ASCII punctuation and otherwise only spaces, and is no empty list or object.
    static func isPunctuation(_ cell: UnsafeRawBufferPointer) -> Bool {
        if cell.count == 2, cell.elementsEqual("[]".utf8) || cell.elementsEqual("{}".utf8) { return false }
        var hasMark = false
        for byte in cell where byte != 0x20 {
            guard byte > 0x20, byte < 0x7F, !PersonalDataKind.isWordByte(byte) else { return false }
            hasMark = true
        }
        return hasMark
    }

    /// Whether the cell contains control characters, the replacement character, zero-width characters or mojibake
    /// (UTF-8 decoded as Latin-1, such as `Ã©` for `é`).
    static func isGarbled(_ cell: UnsafeRawBufferPointer) -> Bool { firstGarbledRange(in: cell) != nil }

    /// Returns the bytes of the first garbled or invisible character. Mojibake has two or three characters.
    static func firstGarbledRange(in cell: UnsafeRawBufferPointer) -> Range<Int>? {
        var position: Int = 0
        var previous: UInt32 = 0
        while position < cell.count {
            guard !(0x20..<0x7F).contains(cell[position]) else {
                position = cell.offset(from: position) { ~$0.matches(" ", "~") }
                previous = 0
                continue
            }
            let start = position
            let scalar = cell.nextScalar(at: &position).value
            // The first character of mojibake has two bytes.
            switch scalar {
            case 0x09, 0x0A, 0x0D: break
            case 0x80..<0xC0 where previous == 0xC3 || previous == 0xC2: return start - 2..<position
            case 0x20AC where previous == 0xE2:
                if position < cell.count, cell[position] >= 0x80 { _ = cell.nextScalar(at: &position) }
                return start - 2..<position
            case ..<0x20, 0x7F..<0xA0, 0xFFFD, 0xFEFF, 0x200B, 0x2060, 0xAD: return start..<position
            default: break
            }
            previous = scalar
        }
        return nil
    }

    /// Counts the Unicode scalars in a cell, which must be valid UTF-8.
    static func scalarCount(_ cell: UnsafeRawBufferPointer) -> Int { cell.scalarCount }
}
