import Testing

@testable import TableIO

@Suite struct CellOffsetsTests {
    @Test func offsetsGoBeyondFourGibibytes() {
        let wrap = 1 << 32
        let expected = [0, 7, wrap - 1, wrap, wrap, 3 * wrap + 5]
        var offsets = CellOffsets(expected)
        #expect(Array(offsets) == expected)
        offsets.removeLast(3)
        offsets.append(wrap - 1)
        offsets.append(2 * wrap)
        #expect(Array(offsets) == [0, 7, wrap - 1, wrap - 1, 2 * wrap])
    }

    @Test func copiesOfAColumnGrowApart() {
        var first = UTF8Column(["a"])
        #expect(first.offsets == [0, 1])
        var second = first
        first.append("bc".utf8)
        second.append("def".utf8)
        #expect(first.offsets == [0, 1, 3])
        #expect(second.offsets == [0, 1, 4])
    }
}
