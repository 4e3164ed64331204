import CoreAlgorithms
import DatasetReader
import QuorumCore
import TableIO
import Testing

@Suite struct TypedCellsTests {
    @Test func numbersAreThoseOfTheStandardLibrary() {
        var generator = SplitMix64(seed: 3)
        let characters = Array("00112345678999990123456789..--+e/:")
        let texts = (0..<20_000).map { index in
            String(
                (0...Int.random(in: 0..<(index % 2 == 0 ? 8 : 18), using: &generator)).map { _ in
                    characters.randomElement(using: &generator)!
                })
        }
        let cells = Column(name: "", storage: .utf8(UTF8Column(texts))).typed
        for (row, text) in texts.enumerated() {
            let digits = text.drop { "+-".contains($0) }
            if let integer = Int64(text) {
                let isCode = digits.count > 1 && digits.first == "0"
                #expect(
                    isCode ? cells.kinds[row] == .text : cells.kinds[row] == .integer && cells.integer(row) == integer,
                    "\(text)")
            } else if let real = Double(text) {
                #expect(cells.kinds[row] == .real && cells.number(row).bitPattern == real.bitPattern, "\(text)")
            } else {
                #expect(!cells.kinds[row].isNumber, "\(text)")
            }
        }
    }

    @Test func aLateWordMakesAColumnTextButNotItsOtherRows() {
        let column = Column(name: "", storage: .utf8(UTF8Column((0..<50).map(String.init) + ["many"])))
        #expect(column.asNumbers() == nil)
        #expect(column.rows([7, 3]).asNumbers() == [7, 3])
    }

    @Test(arguments: [0, 1, 21, 3000, 40_000])
    func sortingIsStableHoweverTheKeysAreSpread(count: Int) {
        var generator = SplitMix64(seed: 4)
        let spreads: [(UInt64) -> UInt64] = [
            { $0 }, { $0 % 7 }, { $0 >> ($0 % 64) }, { $0 % 500 == 0 ? .max : $0 % 100_000 },
        ]
        for spread in spreads {
            let keys = (0..<count).map { _ in spread(generator.next()) }
            let sorted = RadixSort.sortedIndices(keys).map { (keys[Int($0)], $0) }
            let isAscending = zip(sorted, sorted.dropFirst()).allSatisfy { $0 < $1 }
            #expect(sorted.count == count && isAscending)
        }
    }
}
