import Testing

@testable import TableIO

@Suite("Source offsets")
struct SourceOffsetsTests {
    @Test("Plain cells, one after another")
    func plainCells() {
        // text\nab\ncd\n
        var offsets = SourceOffsets()
        offsets.append(count: 2, at: 5)
        offsets.endCell(at: 7)
        offsets.append(count: 2, at: 8)
        offsets.endCell(at: 10)
        let column = UTF8Column(["ab", "cd"])
        #expect((0..<4).map { offsets[$0] } == [5, 6, 8, 9])
        #expect(offsets.range(0..<2, row: 0, in: column) == 5..<7)
        #expect(offsets.range(2..<4, row: 1, in: column) == 8..<10)
        #expect(offsets.range(2..<3, row: 1, in: column) == 8..<9)
    }

    @Test("A doubled quote and an escape stand for one character each")
    func escapes() {
        // "a""b" at byte 0, then "\u00e9\n" at byte 7
        var offsets = SourceOffsets()
        offsets.append(count: 2, at: 1)
        offsets.append(count: 1, at: 4)
        offsets.endCell(at: 5)
        offsets.appendDecoded(count: 2, at: 8)
        offsets.appendDecoded(count: 1, at: 14)
        offsets.endCell(at: 16)
        let column = UTF8Column(["a\"b", "é\n"])
        #expect((0..<6).map { offsets[$0] } == [1, 2, 4, 8, 8, 14])
        #expect(offsets.range(0..<3, row: 0, in: column) == 1..<5)
        #expect(offsets.range(1..<2, row: 0, in: column) == 2..<4)
        #expect(offsets.range(3..<5, row: 1, in: column) == 8..<14)
        #expect(offsets.range(3..<6, row: 1, in: column) == 8..<16)
    }

    @Test("An empty cell is located at its end")
    func emptyCells() {
        var offsets = SourceOffsets()
        offsets.endCell(at: 3)
        offsets.endCell(at: 4)
        offsets.append(count: 1, at: 5)
        offsets.endCell(at: 6)
        let column = UTF8Column(["", "", "x"])
        #expect(offsets.range(0..<0, row: 0, in: column) == 3..<3)
        #expect(offsets.range(0..<0, row: 1, in: column) == 4..<4)
        #expect(offsets.range(0..<1, row: 2, in: column) == 5..<6)
        #expect(offsets.range(0..<0, row: 2, in: column) == 5..<5)
    }

    @Test("Offsets in transcoded text map back to the file")
    func decodedText() {
        // "aéb" in Latin-1 after a mark of two bytes.
        var text = SourceOffsets()
        text.append(count: 1, at: 2)
        text.appendDecoded(count: 2, at: 3)
        text.append(count: 1, at: 4)
        var offsets = SourceOffsets()
        offsets.append(1..<4, of: text)
        offsets.append(0..<1, of: text)
        offsets.append(0..<0, of: text)
        #expect(offsets.count == 4)
        #expect((0..<4).map { offsets[$0] } == [3, 3, 4, 2])
    }

    @Test("Characters of two bytes each are one run")
    func wideText() {
        var text = SourceOffsets()
        for character in 0..<100 { text.append(count: 1, at: 2 + character * 2) }
        text.appendDecoded(count: 3, at: 202)
        text.append(count: 1, at: 204)
        text.endCell(at: 206)
        #expect([0, 1, 99, 100, 102, 103].map { text[$0] } == [2, 4, 200, 202, 202, 204])
        var cell = SourceOffsets()
        cell.append(count: 4, at: 98)
        cell.endCell(at: 102)
        let found = cell.translated(through: text)
        #expect((0..<4).map { found[$0] } == [198, 200, 202, 202])
        #expect(found.range(0..<4, row: 0, in: UTF8Column(["abcd"])) == 198..<202)
    }

    @Test("Contiguous runs are merged")
    func joinedRuns() {
        var parts = SourceOffsets()
        for chunk in 0..<100 { parts.append(count: 10, at: 50 + chunk * 10) }
        var whole = SourceOffsets()
        whole.append(count: 1000, at: 50)
        #expect(parts == whole)
    }
}
