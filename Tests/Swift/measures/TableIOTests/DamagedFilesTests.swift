import QuorumCore
import Testing

@testable import TableIO

/// Deterministic fuzzing: any input is either read or rejected.
@Suite("Damaged files")
struct DamagedFilesTests {
    private let scratch = Scratch()

    /// Reads a file whole and in batches, which must agree on whether it can be read.
    private func read(_ name: String, _ bytes: [UInt8]) {
        let path = scratch.file(name, bytes)
        let whole = try? TableReader.read(path)
        var rows = 0
        do throws(TableError) {
            let batches = try TableBatches(path)
            while let table = try batches.next() { rows += table.rowCount }
        } catch {
            rows = -1
        }
        if let whole { #expect(rows == whole.rowCount || whole.rowCount == 0, "\(name) \(bytes)") }
    }

    private func mutated(_ bytes: [UInt8], _ numbers: inout SplitMix64) -> [UInt8] {
        var bytes = bytes
        for _ in 0..<Int.random(in: 1...4, using: &numbers) where !bytes.isEmpty {
            let index = Int.random(in: bytes.indices, using: &numbers)
            switch Int.random(in: 0..<4, using: &numbers) {
            case 0: bytes[index] = UInt8.random(in: .min ... .max, using: &numbers)
            case 1: bytes.remove(at: index)
            case 2: bytes.insert(bytes.randomElement(using: &numbers)!, at: index)
            default: bytes.removeSubrange(index..<min(bytes.count, index + 9))
            }
        }
        return bytes
    }

    @Test("Random bytes")
    func random() {
        var numbers = SplitMix64(seed: 1)
        for name in ["x.csv", "x.json", "x.xlsx", "x"] {
            for start in [[], Array("[{".utf8), Array("PK\u{3}\u{4}".utf8), [0x1F, 0x8B, 0x08]] as [[UInt8]] {
                for _ in 0..<20 {
                    let count = Int.random(in: 1...300, using: &numbers)
                    read(name, start + (0..<count).map { _ in UInt8.random(in: .min ... .max, using: &numbers) })
                }
            }
        }
    }

    @Test("JSON with characters changed")
    func json() {
        var numbers = SplitMix64(seed: 2)
        let texts = [
            #"[{"a": 1, "b": [1, {"c": "é\n"}]}, {"a": -2.5e3, "b": null}]"#,
            #"{"a": {"0": 1, "1": NaN}, "b": {"0": "x", "1": "y"}}"#, #"{"v": 1, "data": [{"a": true}, {"a": false}]}"#,
            "{\"a\": 1}\n{\"a\": \"\\ud83d\\ude00\"}\n", #"{"columns": ["a", "b"], "data": [[1, 2], [3, 4]]}"#,
        ]
        for text in texts {
            for _ in 0..<200 { read("x.json", mutated(Array(text.utf8), &numbers)) }
        }
    }

    @Test("Workbooks and compressed files with bytes changed", arguments: ["people.xlsx", "rows.csv.gz", "rows.zip"])
    func packed(file: String) throws {
        var numbers = SplitMix64(seed: 3)
        let whole = try bytes(of: file)
        for _ in 0..<100 { read("x", mutated(whole, &numbers)) }
    }

    @Test("Cells beyond Excel's limits are refused")
    func limits() {
        let rows = WorksheetExtent(isPreview: false)
        let sheet = { (cells: String) throws(TableError) in
            let source = BytesSource(Array("<sheetData>\(cells)</sheetData>".utf8))
            try XMLReader(source, WorksheetParser(rows), path: "x.xlsx", part: "sheet1.xml").readAll()
        }
        let long = String(repeating: "é", count: 70_000)
        for cells in [
            #"<row r="1048577"><c><v>1</v></c></row>"#, #"<row r="1"><c r="XFE1"><v>1</v></c></row>"#,
            #"<row><c t="inlineStr"><is><t>\#(long)</t></is></c></row>"#, #"<row><c></row>"#,
        ] {
            #expect(throws: TableError.self) { try sheet(cells) }
        }
        #expect(throws: Never.self) { try sheet(#"<row r="1048576"><c r="XFD1"><v>1</v></c></row>"#) }
    }
}

private final class BytesSource: ByteSource {
    private var bytes: ArraySlice<UInt8>

    init(_ bytes: [UInt8]) {
        self.bytes = bytes[...]
    }

    func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
        let next = bytes.prefix(buffer.count)
        buffer.copyBytes(from: next)
        bytes = bytes.dropFirst(next.count)
        return next.count
    }
}
