import Testing

@testable import LabelStore

struct GramsTests {
    @Test func lettersThatASearchTreatsAlikeHaveTheSameGrams() {
        func grams(_ scalar: Unicode.Scalar) -> Set<UInt64> {
            var grams: Set<UInt64> = []
            Grams.insert(from: "abc\(scalar)", into: &grams)
            return grams
        }
        for value in UInt32(0)...0x10FFFF {
            guard let scalar = Unicode.Scalar(value), scalar.properties.isCased else { continue }
            #expect(Set(CaselessPattern.cases(of: scalar).map(grams)).count == 1, "\(scalar)")
        }
    }

    @Test func aBlockWithTooManyGramsMatchesEverything() {
        let filter = GramFilter(blocks: [[0x1234_5678], nil, []])
        #expect(GramFilter.blocks(with: 0x1234_5678, in: filter.pages[0]) == 0b011)
        #expect(GramFilter.blocks(with: 0x7654_3210, in: filter.pages[0]) == 0b010)
    }
}
