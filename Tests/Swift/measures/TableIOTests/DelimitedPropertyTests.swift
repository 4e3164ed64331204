import Testing

@testable import TableIO

@Suite("Delimited text of any kind")
struct DelimitedPropertyTests {
    private let scratch = Scratch()

    /// A table, and one way to write it.
    private struct Sample {
        let names: [String]
        let rows: [[String]]
        let separator: String
        let quotesAll: Bool
        let lineEnd: String
        let encoding: String
        let isMarked: Bool
        let title: String
        let isPadded: Bool

        private static let words = ["boat", "quay", "río", "lamp", "日本", "fog", "naïve", "tide", "rope", "🚢", "wind"]

        init(_ numbers: inout SplitMix) {
            let columns = Int.random(in: 2...6, using: &numbers)
            separator = [",", ";", "\t", "|"].randomElement(using: &numbers)!
            quotesAll = Bool.random(using: &numbers)
            lineEnd = ["\n", "\r\n", "\r"].randomElement(using: &numbers)!
            encoding = ["utf-8", "utf-8", "utf-16le", "utf-16be"].randomElement(using: &numbers)!
            isMarked = Bool.random(using: &numbers)
            isPadded = !quotesAll && separator == "," && Int.random(in: 0..<4, using: &numbers) == 0
            title = Int.random(in: 0..<4, using: &numbers) == 0 ? "Harbour log" : ""
            let names = ["id", "text", "size", "kind", "more", "n"].prefix(columns)
            self.names = Array(names)
            let separator = separator
            rows = (0..<Int.random(in: 3...40, using: &numbers)).map { row in
                names.map { name in
                    switch name {
                    case "id", "n": return String(row * 7)
                    case "size": return "\(Double(Int.random(in: 1..<9999, using: &numbers)) / 100)"
                    default:
                        var text = (0...Int.random(in: 1...6, using: &numbers)).map { _ in
                            Self.words.randomElement(using: &numbers)!
                        }.joined(separator: " ")
                        let extra = ["", "", "\(separator)x", " \"so\" he", "\nnext", "\"", "'s"].randomElement(
                            using: &numbers)!
                        text += extra
                        return text
                    }
                }
            }
        }

        var bytes: [UInt8] {
            let lines = ([names] + rows).map { row in
                row.map { cell in
                    let needsQuotes = quotesAll || cell.contains { "\"\n\r".contains($0) } || cell.contains(separator)
                    return needsQuotes ? "\"" + cell.replacing("\"", with: "\"\"") + "\"" : cell
                }.joined(separator: separator + (isPadded ? " " : ""))
            }
            let head = (isMarked ? "\u{FEFF}" : "") + (title.isEmpty ? "" : title + lineEnd + lineEnd)
            return (head + lines.joined(separator: lineEnd) + lineEnd).bytes(encoding)
        }
    }

    @Test("Is read back as it was written", arguments: 0..<150)
    func roundTrip(seed: Int) throws {
        var numbers = SplitMix(seed)
        let sample = Sample(&numbers)
        let path = scratch.file("x.csv", sample.bytes)
        let table = try TableReader.read(path)
        #expect(table.names == sample.names)
        for (column, name) in sample.names.enumerated() {
            #expect(table.texts(name) == sample.rows.map { $0[column] })
        }
        let batches = try TableBatches(path)
        var rows = 0
        while let batch = try batches.next() { rows += batch.rowCount }
        #expect(rows == sample.rows.count)
    }

    @Test("Is the same at any chunk boundaries", arguments: 0..<30)
    func chunks(seed: Int) throws {
        var numbers = SplitMix(seed)
        let sample = Sample(&numbers)
        // Rows come to the fast path only after the sample.
        let dialect = DelimitedDialect(separator: sample.separator.utf8.first!, isPadded: sample.isPadded)
        let text = sample.rows.map { row in
            row.map { "\"" + $0.replacing("\"", with: "\"\"") + "\"" }.joined(separator: sample.separator)
        }.joined(separator: sample.lineEnd)
        var rows = DelimitedTokenizer(
            path: "x.csv", dialect, TableLayout([sample.names], hasHeader: true), line: 1)
        var rest = Array(text.utf8)[...]
        while !rest.isEmpty {
            let count = Int.random(in: 1...9, using: &numbers)
            try rest.prefix(count).withUnsafeBufferPointer { (chunk) throws(TableError) in try rows.consume(chunk) }
            rest = rest.dropFirst(count)
        }
        #expect(try rows.finish().isEmpty)
        let table = Table(columns: rows.takeRows(held: 0).columns)
        for (column, name) in sample.names.enumerated() {
            #expect(table.texts(name) == sample.rows.map { $0[column] })
        }
    }

    @Test("Malformed input never crashes", arguments: 0..<300)
    func fuzz(seed: Int) throws {
        var numbers = SplitMix(seed)
        var bytes = Sample(&numbers).bytes
        let alphabet: [UInt8] = Array("\"\"\\,;\t|\n\r '#1a".utf8) + [0, 0x80, 0xE9, 0xFF, 0xC3]
        if seed % 4 == 0 {
            bytes = (0..<Int.random(in: 1...400, using: &numbers)).map { _ in alphabet.randomElement(using: &numbers)! }
        } else {
            for _ in 0..<Int.random(in: 1...8, using: &numbers) {
                let index = Int.random(in: 0..<bytes.count, using: &numbers)
                switch seed % 3 {
                case 0: bytes[index] = alphabet.randomElement(using: &numbers)!
                case 1: bytes.insert(alphabet.randomElement(using: &numbers)!, at: index)
                default: bytes.removeSubrange(index..<min(index + 5, bytes.count - 1))
                }
            }
        }
        do throws(TableError) {
            let table = try TableReader.read(scratch.file(seed % 2 == 0 ? "x.csv" : "x.tsv", bytes))
            #expect(table.rowCount <= bytes.count)
        } catch {
            #expect(!error.message.isEmpty)
        }
    }
}

/// Random numbers that are the same in every run.
struct SplitMix: RandomNumberGenerator {
    private var state: UInt64

    init(_ seed: Int) { state = UInt64(seed) }

    mutating func next() -> UInt64 {
        state &+= 0x9E37_79B9_7F4A_7C15
        var mixed = state
        mixed = (mixed ^ (mixed >> 30)) &* 0xBF58_476D_1CE4_E5B9
        mixed = (mixed ^ (mixed >> 27)) &* 0x94D0_49BB_1331_11EB
        return mixed ^ (mixed >> 31)
    }
}
