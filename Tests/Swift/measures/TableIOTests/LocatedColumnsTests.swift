import QuorumCore
import Testing

@testable import TableIO

@Suite("Source offsets of table cells")
struct LocatedColumnsTests {
    private let scratch = Scratch()

    /// Texts in a file, each character with how it is written there.
    private struct Sample {
        var texts: [[(character: Unicode.Scalar, written: String)]] = []
        var file = ""
        let name: String
        let encoding: String
        let separator: String

        private static let words = ["boat ", "río ", "日本", "naïve", "🚢", "\"", "\n", ", x", "; ", "tide. ", "\t"]

        /// - Parameter isJSON: else the text is delimited.
        init(_ numbers: inout SplitMix, isJSON: Bool) {
            encoding = ["utf-8", "utf-8", "utf-16le", "utf-16be", "utf-32le"].randomElement(using: &numbers)!
            let isMarked = encoding == "utf-32le" || Bool.random(using: &numbers)
            separator = [",", ";", "\t", "|"].randomElement(using: &numbers)!
            let lineEnd = isJSON ? "\n" : ["\n", "\r\n", "\r"].randomElement(using: &numbers)!
            let isArray = isJSON && Int.random(in: 0..<3, using: &numbers) == 0
            name = isArray ? "x.json" : isJSON ? "x.jsonl" : "x.csv"
            var lines = isJSON ? [] : ["id\(separator)Text\(separator)size"]
            for row in 0..<Int.random(in: 4...30, using: &numbers) {
                let text =
                    "w"
                    + (0..<Int.random(in: 0...9, using: &numbers)).map { _ in
                        (isJSON ? Self.words + ["\\"] : Self.words).randomElement(using: &numbers)!
                    }.joined()
                var isQuoted = Bool.random(using: &numbers) || text.contains { "\"\n\r".contains($0) }
                isQuoted = isQuoted || text.contains(separator)
                let written = text.unicodeScalars.map { scalar in
                    guard isJSON else { return scalar == "\"" ? "\"\"" : String(scalar) }
                    return Self.json(scalar, isEscaped: Int.random(in: 0..<4, using: &numbers) == 0)
                }
                texts.append(Array(zip(text.unicodeScalars, written)))
                let cell = isQuoted || isJSON ? "\"\(written.joined())\"" : written.joined()
                lines.append(
                    isJSON ? "{\"id\": \(row), \"Text\":\(cell)}" : "\(row * 7)\(separator)\(cell)\(separator)\(row).5")
            }
            let rows = lines.joined(separator: isArray ? "," + lineEnd : lineEnd)
            file = (isMarked ? "\u{FEFF}" : "") + (isArray ? "[\(rows)]" : rows + lineEnd)
        }

        private static func json(_ scalar: Unicode.Scalar, isEscaped: Bool) -> String {
            switch scalar {
            case "\"": return "\\\""
            case "\\": return "\\\\"
            case "\n": return "\\n"
            case "\t": return "\\t"
            case _ where isEscaped:
                return String(scalar).utf16.map { unit in
                    let digits = String(unit, radix: 16)
                    return "\\u" + String(repeating: "0", count: 4 - digits.count) + digits
                }.joined()
            default: return String(scalar)
            }
        }
    }

    @Test("Any part of a text is found as it was written", arguments: 0..<200)
    func parts(seed: Int) throws {
        var numbers = SplitMix(seed)
        let sample = Sample(&numbers, isJSON: seed % 2 == 0)
        let bytes = sample.file.bytes(sample.encoding)
        var options = TableOptions(separator: sample.separator.utf8.first, hasHeader: true)
        options.locatedColumns = ["text "]
        let table = try TableReader.read(scratch.file(sample.name, bytes), options: options)
        let column = try #require(table.column(named: "text"))
        let offsets = try #require(column.sourceOffsets)
        guard case .utf8(let texts) = column.storage else { throw TableError(.malformed, sample.name, "no text") }
        #expect(table["id"]?.sourceOffsets == nil && table.encoding == sample.encoding)
        try #require(texts.count == sample.texts.count)
        for (row, text) in sample.texts.enumerated() {
            #expect(texts.string(row).unicodeScalars.elementsEqual(text.map(\.character)))
            let from = Int.random(in: 0...text.count, using: &numbers)
            for part in [0..<text.count, from..<text.count, 0..<from, from..<min(from + 1, text.count)] {
                func length(_ range: Range<Int>) -> Int {
                    text[range].reduce(0) { $0 + String($1.character).utf8.count }
                }
                let start = texts.range(row).lowerBound + length(0..<part.lowerBound)
                let found = offsets.range(start..<start + length(part), row: row, in: texts)
                #expect(Array(bytes[found]) == text[part].map(\.written).joined().bytes(sample.encoding))
            }
        }
    }

    @Test("Offsets are correct in a legacy encoding that is detected late")
    func legacy() throws {
        let plain = String(repeating: "1,plain text\n", count: 100_000)
        let bytes = Array("id,text\n\(plain)2,K".utf8) + [0xF6] + Array("ln am Rhein\n3,end\n".utf8)
        var options = TableOptions()
        options.locatedColumns = ["text"]
        let column = try #require(try TableReader.read(scratch.file("x.csv", bytes), options: options)["text"])
        guard case .utf8(let texts) = column.storage, let offsets = column.sourceOffsets else {
            throw TableError(.malformed, "x.csv", "no text")
        }
        #expect(texts.string(100_000) == "Köln am Rhein")
        for row in [0, 99_999, 100_000, 100_001] {
            let length = texts.string(row).unicodeScalars.count
            let found = offsets.range(texts.range(row), row: row, in: texts)
            #expect(found.count == length && bytes[found.upperBound] == .lineFeed)
        }
    }

    @Test("Batches have the same offsets as the whole table")
    func batches() throws {
        let rows = (0..<120_000).map { "\($0),\"text \"\"\($0)\"\"\"\n" }.joined()
        let path = scratch.file("x.csv", "id,text\n" + rows)
        var options = TableOptions()
        options.locatedColumns = ["text"]
        let bytes = Array(("id,text\n" + rows).utf8)
        let batches = try TableBatches(path, options: options)
        var count = 0
        while let table = try batches.next() {
            let column = try #require(table["text"])
            guard case .utf8(let texts) = column.storage, let offsets = column.sourceOffsets else { continue }
            for row in [0, table.rowCount - 1] {
                let found = offsets.range(texts.range(row), row: row, in: texts)
                #expect(String(decoding: bytes[found], as: UTF8.self) == "text \"\"\(count + row)\"\"")
            }
            count += table.rowCount
        }
        #expect(count == 120_000)
    }

    @Test("Text after a closing quote and blank lines do not shift offsets")
    func repairedCells() throws {
        let file = "\"a\" b\n\n\"\" c\n\"d\"\n"
        var options = TableOptions()
        options.locatedColumns = ["text"]
        let dialect = DelimitedDialect(separator: .comma, quoting: .lenient)
        var rows = DelimitedTokenizer(
            path: "x.csv", dialect, TableLayout([["text"]], hasHeader: true), line: 1, options: options)
        try Array(file.utf8).withUnsafeBufferPointer { (chunk) throws(TableError) in try rows.consume(chunk) }
        _ = try rows.finish()
        let column = rows.takeRows(held: 0).columns[0]
        guard case .utf8(let texts) = column.storage, let offsets = column.sourceOffsets else {
            throw TableError(.malformed, "x.csv", "no text")
        }
        let found = (0..<texts.count).filter { !column.isNull($0) }.map { row in
            String(decoding: Array(file.utf8)[offsets.range(texts.range(row), row: row, in: texts)], as: UTF8.self)
        }
        #expect(found == ["\"a\" b", "\"\" c", "d"])
    }

    @Test("Compressed files have no offsets")
    func compressed() throws {
        var options = TableOptions()
        let names = try TableReader.read(fixture("rows.csv.gz")).names
        options.locatedColumns = Set(names)
        let table = try TableReader.read(fixture("rows.csv.gz"), options: options)
        #expect(table.columns.allSatisfy { $0.sourceOffsets == nil })
    }

    @Test("Rows of any length are read where that is allowed")
    func raggedRows() throws {
        let path = scratch.file("x.csv", "a,b\n1,2\n3\n4,5,6\n7,8\n")
        #expect(throws: TableError.self) { try TableReader.read(path) }
        var options = TableOptions()
        options.allowsRaggedRows = true
        let table = try TableReader.read(path, options: options)
        #expect(table.texts("b") == ["2", nil, "5", "8"])
        #expect(table.notes.map(\.code) == [.skippedLines])
    }
}
