import QuorumCore
import Testing

@testable import TextSimilarity

@Suite struct MinHashTests {
    @Test(
        "The vector kernel matches the definition", arguments: [MinHash.Family.multiplyAdd, .xorMultiply], [0, 1, 100])
    func signature(family: MinHash.Family, count: Int) {
        var generator = SplitMix64(seed: 1)
        func random(_ count: Int) -> [UInt32] {
            (0..<count).map { _ in .random(in: 0...UInt32.max, using: &generator) }
        }
        let (multipliers, keys, hashes) = (random(64), random(64), random(count))

        var signature = random(64)
        MinHash(family, multipliers: multipliers, keys: keys).computeSignature(hashes, into: &signature)

        for index in keys.indices {
            let (multiplier, key) = (multipliers[index] | 1, keys[index])
            let permuted = hashes.map { hash -> UInt32 in
                switch family {
                case .multiplyAdd: hash &* multiplier &+ key
                case .xorMultiply: (hash ^ key) &* multiplier
                }
            }
            #expect(signature[index] == permuted.min() ?? .max)
        }
    }
}
