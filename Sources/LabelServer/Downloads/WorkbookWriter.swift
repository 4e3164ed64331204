import LabelServices
import QuorumCore
import TableIO

/// Streams a table as an Excel workbook (ECMA-376). Texts are typed as texts, so none becomes a formula or a number.
///
/// It may move between threads, but only one may use it at a time.
final class WorkbookWriter: @unchecked Sendable {
    static let mediaType = WorkbookParts.typePrefix + "sheet"
    /// Excel's limit, in UTF-16 code units. It takes a file with a longer cell for a damaged one.
    private static let maxCellLength = 32_767
    private static let maxRows = 1_048_576
    /// Keeps a sheet within the size that a zip archive can state.
    private static let maxSheetBytes = 1 << 31
    /// Excel keeps 15 digits.
    private static let maxInteger: UInt64 = 999_999_999_999_999

    private let zip: ZipStream
    private let header: [String]
    private let letters: [String]
    private var sheetCount = 0
    private var rowCount = 0
    private var sheetBytes = 0

    init(header: [String]) throws {
        zip = try ZipStream()
        self.header = header
        letters = header.indices.map(Self.columnName)
        try beginSheet()
    }

    static func isTooLong(_ text: String) -> Bool {
        text.utf8.count > maxCellLength && text.utf16.count > maxCellLength
    }

    /// Returns the next bytes of the file. Rows that do not fit a sheet go on in another.
    func append(_ rows: [[JSONTree]]) throws -> [UInt8] {
        for row in rows {
            if rowCount == Self.maxRows || sheetBytes > Self.maxSheetBytes {
                try zip.write(WorkbookParts.sheetEnd)
                try beginSheet()
            }
            try write(row)
        }
        return zip.takeBytes()
    }

    /// Returns the last bytes of the file.
    func finish() throws -> [UInt8] {
        try zip.write(WorkbookParts.sheetEnd)
        for (name, content) in WorkbookParts(sheetCount: sheetCount).all {
            try zip.beginMember(named: name)
            try zip.write(WorkbookParts.declaration + content)
        }
        try zip.finish()
        return zip.takeBytes()
    }

    private func beginSheet() throws {
        sheetCount += 1
        rowCount = 0
        sheetBytes = 0
        try zip.beginMember(named: "xl/" + WorkbookParts.path(ofSheet: sheetCount))
        try zip.write(WorkbookParts.declaration + WorkbookParts.sheetStart)
        try write(header.map(JSONTree.string))
    }

    private func write(_ row: [JSONTree]) throws {
        rowCount += 1
        let cells = Swift.zip(letters, row).map { Self.cell($1, at: "\($0)\(rowCount)") }
        let xml = #"<row r="\#(rowCount)">\#(cells.joined())</row>"#
        sheetBytes += xml.utf8.count
        try zip.write(xml)
    }

    private static func cell(_ value: JSONTree, at place: String) -> String {
        switch value {
        case .string(let text):
            let style = text.looksLikeFormula ? WorkbookParts.quotedStyle : 0
            let content = #"<is><t xml:space="preserve">\#(escaped(shortened(text)))</t></is>"#
            return #"<c r="\#(place)" s="\#(style)" t="inlineStr">\#(content)</c>"#
        case .number(let numeral):
            if let integer = Int64(numeral), integer.magnitude > maxInteger { return cell(.string(numeral), at: place) }
            return #"<c r="\#(place)"><v>\#(numeral)</v></c>"#
        case .bool(let truth): return #"<c r="\#(place)" t="b"><v>\#(truth ? 1 : 0)</v></c>"#
        case .null, .array, .object: return ""
        }
    }

    private static func shortened(_ text: String) -> String {
        guard isTooLong(text) else { return text }
        var units = Array(text.utf16.prefix(maxCellLength - 1))
        if let last = units.last, UTF16.isLeadSurrogate(last) { units.removeLast() }
        return String(decoding: units, as: UTF16.self) + "…"
    }

    /// A character that XML forbids is written as `_xHHHH_`, and so is an underscore that would be read as such a code.
    private static func escaped(_ text: String) -> String {
        var result = ""
        var rest = text.unicodeScalars[...]
        while let scalar = rest.popFirst() {
            if scalar.isASCII, let entity = XMLEscaping.content.entity(for: UInt8(ascii: scalar)) {
                result += entity
                continue
            }
            switch scalar {
            case "\r": result += "&#13;"
            case "\t", "\n": result.unicodeScalars.append(scalar)
            case "\0"..."\u{1F}", "\u{FFFE}", "\u{FFFF}",
                "_" where rest.first == "x" && completesCode(Array(rest.dropFirst().prefix(5))):
                let digits = "000" + String(scalar.value, radix: 16, uppercase: true)
                result += "_x\(digits.suffix(4))_"
            default: result.unicodeScalars.append(scalar)
            }
        }
        return result
    }

    private static func completesCode(_ scalars: [Unicode.Scalar]) -> Bool {
        scalars.count == 5 && scalars.prefix(4).allSatisfy(\.properties.isASCIIHexDigit) && scalars[4] == "_"
    }

    /// A to Z, then AA.
    private static func columnName(at index: Int) -> String {
        let letter = String(Unicode.Scalar(UInt8(ascii: "A") + UInt8(index % 26)))
        return index < 26 ? letter : columnName(at: index / 26 - 1) + letter
    }
}
