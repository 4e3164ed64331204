internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO

extension String {
    var trimmedASCII: Substring {
        let isBlank: (Character) -> Bool = { $0 == " " || $0 == "\t" || $0 == "\n" || $0 == "\r\n" }
        guard let end = lastIndex(where: { !isBlank($0) }) else { return "" }
        return self[...end].drop(while: isBlank)
    }
}

/// Tests on the raw bytes of a cell.
enum CellText {
    private static let missingSpellings: Set<String> = [
        "", "na", "n/a", "n.a.", "#n/a", "<na>", "null", "(null)", "none", "nil", "nan", "-nan", "-", "--", "?",
        "missing",
    ]
    /// For each byte, whether one of those starts with it in either case.
    private static let missingInitials = (0...UInt8.max).map { byte in
        missingSpellings.contains { $0.utf8.first == byte || $0.uppercased().utf8.first == byte }
    }

    /// Returns whether the cell is a text that stands for a missing value.
    static func isMissing(_ cell: UnsafeRawBufferPointer) -> Bool {
        // No spelling of a missing value ends with a digit.
        guard let last = cell.last, !last.isASCIIDigit else { return cell.isEmpty }
        // Skip decoding if the cell is longer than any spelling of a missing value.
        var remaining = 8
        for byte in cell where byte > 0x20 {
            remaining -= 1
            if remaining < 0 { return false }
        }
        guard cell.first(where: { $0 > 0x20 }).map({ missingInitials[Int($0)] }) ?? true else { return false }
        return missingSpellings.contains(String(decoding: cell, as: UTF8.self).trimmedASCII.lowercased())
    }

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
    static func isGarbled(_ cell: UnsafeRawBufferPointer) -> Bool {
        var position: Int = 0
        var previous: UInt32 = 0
        while position < cell.count {
            guard !(0x20..<0x7F).contains(cell[position]) else {
                position = cell.offset(from: position) { ~$0.matches(" ", "~") }
                previous = 0
                continue
            }
            let scalar = cell.nextScalar(at: &position).value
            switch scalar {
            case 0x09, 0x0A, 0x0D: break
            case ..<0x20, 0x7F..<0xA0, 0xFFFD, 0xFEFF, 0x200B, 0x2060, 0xAD: return true
            case 0xA0..<0xC0 where previous == 0xC3 || previous == 0xC2: return true
            case 0x20AC where previous == 0xE2: return true
            default: break
            }
            previous = scalar
        }
        return false
    }

    /// Counts the Unicode scalars in a cell, which must be valid UTF-8.
    static func scalarCount(_ cell: UnsafeRawBufferPointer) -> Int { cell.scalarCount }
}
