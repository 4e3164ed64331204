import QuorumCore
import Testing

@testable import TableIO

@Suite("Encodings of text files")
struct TextInputTests {
    private let scratch = Scratch()
    private static let text = "name,n\nJosé Álvarez,1\n名前,2\n"

    @Test(
        "Unicode is read in any form, with a byte order mark or without",
        arguments: ["utf-8", "utf-16le", "utf-16be", "utf-32le"], [true, false])
    func unicode(encoding: String, isMarked: Bool) throws {
        if encoding == "utf-32le", !isMarked { return }
        let text = (isMarked ? "\u{FEFF}" : "") + Self.text
        let table = try TableReader.read(scratch.file("x.csv", text.bytes(encoding)))
        #expect(table.names == ["name", "n"])
        #expect(table.texts("name") == ["José Álvarez", "名前"])
        #expect(table.notes.map(\.code) == (encoding == "utf-8" ? [] : [.encoding]))
    }

    @Test(
        "Legacy encodings are told apart by their letters",
        arguments: [
            ("windows-1252", [0x4B, 0xF6, 0x6C, 0x6E], "Köln"),
            ("windows-1252", [0x73, 0x74, 0x61, 0x74, 0x65, 0xCD, 0x73], "stateÍs"),
            ("windows-1250", [0xA3, 0xF3, 0x64, 0x9F], "Łódź"),
            ("iso-8859-2", [0x77, 0x69, 0xB6, 0x6E, 0x69, 0x61], "wiśnia"),
            ("windows-1251", [0xCC, 0xEE, 0xF1, 0xEA, 0xE2, 0xE0], "Москва"),
            ("koi8-r", [0xED, 0xCF, 0xD3, 0xCB, 0xD7, 0xC1], "Москва"),
            ("macintosh", [0x67, 0x72, 0x9F, 0xA7, 0x65, 0x20, 0x4B, 0x9A, 0x6C, 0x6E], "grüße Köln"),
            ("ibm850", [0x6D, 0x81, 0x64, 0x65, 0x20, 0x4B, 0x94, 0x6C, 0x6E, 0x65, 0x72], "müde Kölner"),
            ("shift_jis", [0x93, 0x8C, 0x8B, 0x9E], "東京"),
            ("gb18030", [0xC9, 0xCF, 0xBA, 0xA3, 0xD6, 0xD0], "上海中"),
        ] as [(String, [UInt8], String)])
    func legacy(encoding: String, bytes: [UInt8], text: String) throws {
        let table = try TableReader.read(scratch.file("x.csv", Array("city,n\n".utf8) + bytes + Array(",1\n".utf8)))
        #expect(table.texts("city") == [text])
        let note = try #require(table.notes.first)
        #expect(note.message.contains(encoding) && note.message.contains("--encoding"))
    }

    @Test("The first non-ASCII byte may come late")
    func late() throws {
        let rows = String(repeating: "0123456789 abcdefghij,1\n", count: 100_000)
        let path = scratch.file("x.csv", Array("city,n\n\(rows)K".utf8) + [0xF6] + Array("ln,2\n".utf8))
        let batches = try TableBatches(path)
        var last: Table?
        while let table = try batches.next() { last = table }
        #expect(last?.texts("city").last == "Köln")
        #expect(last?.notes.map(\.code) == [.encoding])
    }

    @Test("Invalid UTF-8 is reported with its cell")
    func broken() throws {
        let path = scratch.file("x.csv", Array("a,b\né,ü\n3,".utf8) + [0xE9, 0x0A])
        #expect(
            throws: TableError(
                .encoding, path, "line 3 (row 2): column 2 'b' is not UTF-8; save the file as UTF-8", row: 2)
        ) { try TableReader.read(path) }
    }

    @Test("An explicit encoding is used, and an unknown one is rejected")
    func named() throws {
        let path = scratch.file("x.csv", [0x61, 0x0A, 0xF6, 0x0A])
        #expect(try TableReader.read(path, options: TableOptions(encoding: "windows-1251")).texts("a") == ["ц"])
        #expect { try TableReader.read(path, options: TableOptions(encoding: "utf-9")) } throws: {
            ($0 as? TableError)?.message.contains("'utf-9'") == true
        }
    }
}

extension String {
    /// The text in a form of Unicode.
    func bytes(_ encoding: String) -> [UInt8] {
        switch encoding {
        case "utf-16le": utf16.flatMap { [UInt8(truncatingIfNeeded: $0), UInt8($0 >> 8)] }
        case "utf-16be": utf16.flatMap { [UInt8($0 >> 8), UInt8(truncatingIfNeeded: $0)] }
        case "utf-32le":
            unicodeScalars.flatMap { scalar in (0..<4).map { UInt8(truncatingIfNeeded: scalar.value >> ($0 * 8)) } }
        default: Array(utf8)
        }
    }
}
