import QuorumCore
import Testing

@testable import TableIO

@Suite struct SimpleRowsTests {
    /// The cells and their lines, or the error.
    private func read(_ bytes: [UInt8], _ dialect: DelimitedDialect, chunkLength: Int) -> String {
        let layout = TableLayout([["a", "b", "c"], ["1", "2", "3"]], hasHeader: true, skippedLines: 0)
        var tokenizer = DelimitedTokenizer(path: "rows.csv", dialect, layout, line: 2)
        do {
            for start in stride(from: 0, to: bytes.count, by: chunkLength) {
                try bytes[start...].prefix(chunkLength).withUnsafeBufferPointer { try tokenizer.consume($0) }
            }
            let notes = try tokenizer.finish()
            let (columns, lines) = tokenizer.takeRows(held: 0)
            let rows = (0..<columns[0].count).map { row in
                "\(lines.line(of: row) ?? 0)" + columns.map { "|" + ($0.text(row) ?? "null") }.joined()
            }
            return "\(rows) \(notes) \(tokenizer.table.skipped) \(tokenizer.table.lastLine)"
        } catch {
            return "\(error)"
        }
    }

    /// Chunks that are shorter than a vector leave everything to the state machine.
    @Test func damagedAndSoundRowsAreReadAsTheStateMachineReadsThem() {
        var generator = SplitMix64(seed: 5)
        let cells = [
            "", "7", "-1.25", "río", "a cell of more than sixteen bytes", "\"x,y\"", "\"q\"", "5\" nail", "a\\b",
            "\"\"", "\"l\nm\"",
        ]
        for _ in 0..<600 {
            var dialect = DelimitedDialect(separator: .comma)
            dialect.quoting = [dialect.quoting, .escaped, .literal, .lenient].randomElement(using: &generator)!
            let usable = cells.filter { dialect.quoting != .literal || !$0.contains(",") && !$0.contains("\n") }
            var bytes: [UInt8] = []
            for _ in 0..<20 {
                let row = (0..<3).map { _ in usable.randomElement(using: &generator)! }.joined(separator: ",")
                bytes +=
                    (row + ["\n", "\n", "\n", "\r\n", "\r", "\n\n", "\na,b,c\n"].randomElement(using: &generator)!).utf8
            }
            if Bool.random(using: &generator) {
                bytes[bytes.indices.randomElement(using: &generator)!] = (Array(",\"\\\n\r ".utf8) + [0xC3])
                    .randomElement(using: &generator)!
            }
            let length = Int.random(in: 30...900, using: &generator)
            #expect(read(bytes, dialect, chunkLength: length) == read(bytes, dialect, chunkLength: 15))
        }
    }

    @Test func utf8IsValidatedAsTheStandardLibraryDoes() {
        var generator = SplitMix64(seed: 6)
        let edges: [UInt8] = [
            0x7F, 0x80, 0x8F, 0x90, 0x9F, 0xA0, 0xBF, 0xC1, 0xC2, 0xDF, 0xE0, 0xED, 0xEF, 0xF0, 0xF4, 0xF5,
        ]
        for _ in 0..<30_000 {
            var bytes = [UInt8](repeating: 0x61, count: Int.random(in: 0...40, using: &generator))
            var sequence = [edges.randomElement(using: &generator)!]
            for _ in 0..<Int.random(in: 0...3, using: &generator) {
                sequence.append(edges.prefix(8).randomElement(using: &generator)!)
            }
            bytes.insert(contentsOf: sequence, at: Int.random(in: 0...bytes.count, using: &generator))
            let isValid = isUTF8(bytes.span)
            #expect(isValid == (String(validating: bytes, as: UTF8.self) != nil))
        }
    }
}
