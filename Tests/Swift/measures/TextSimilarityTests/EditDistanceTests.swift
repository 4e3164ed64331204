import QuorumCore
import Testing

@testable import TextSimilarity

@Suite struct EditDistanceTests {
    @Test("The bit-parallel algorithm matches the full table", arguments: [0, 1, 63, 64, 65, 200])
    func bitParallel(length: Int) {
        var generator = SplitMix64(seed: 1)
        func random(_ count: Int) -> [UInt8] { (0..<count).map { _ in .random(in: 0...3, using: &generator) } }
        let pattern = random(length)
        var table = EditDistance()
        var matcher = EditDistance.BitParallel(from: pattern)
        for text in [0, 5, 64, 130].map(random) {
            let expected = table.between(pattern[...], text[...])
            #expect(matcher.distance(to: text, limit: expected) == expected)
            #expect(matcher.distance(to: text, limit: expected - 1) == nil)
        }
    }

    @Test("A transposition counts as one edit only on request")
    func transposition() {
        let (word, typo) = (Array("label".unicodeScalars), Array("lable".unicodeScalars))
        var table = EditDistance()
        #expect(table.between(word[...], typo[...]) == 2)
        #expect(EditDistance.withTranspositions(word, typo) == 1)
    }
}
