internal import CMinHash
internal import CoreAlgorithms

/// Turns a text's shingles into a sketch: a MinHash signature and its LSH bands, hashed to one byte each.
package struct Sketcher: Sendable {
    package static var permutations: Int { Int(MINHASH_SKETCH_BYTES) }
    /// Two texts are candidates if all rows of any band are equal.
    package static let bands = 25
    package static let rowsPerBand = 5
    /// Candidates with fewer equal signature bytes are dropped. This is 5.7 standard deviations below the expected
    /// number at a similarity of 0.8.
    static let minEqualBytes = 77

    /// A sketch has a byte for each permutation, followed by a hash byte for each band.
    static var length: Int { Int(MINHASH_SKETCH_BYTES) + bands }

    private let minHash: MinHash
    private var hashes: [UInt32] = []
    private var signature = [UInt32](repeating: 0, count: permutations)

    init() {
        // A fixed seed gives every instance the same permutations, so that their sketches are comparable.
        var state: UInt64 = 0x51_6f72_756d
        func parameters() -> [UInt32] {
            (0..<Self.permutations).map { _ in
                state &+= 0x9e37_79b9_7f4a_7c15
                return UInt32(truncatingIfNeeded: ByteHash.hash(word: state, seed: 0) >> 16)
            }
        }
        minHash = MinHash(.multiplyAdd, multipliers: parameters(), keys: parameters())
    }

    mutating func appendSketch(of shingles: [UInt64], to bytes: inout [UInt8]) {
        hashes.refill(count: shingles.count) { UInt32(truncatingIfNeeded: shingles[$0] >> 32) }
        minHash.computeSignature(hashes, into: &signature)
        withUnsafeTemporaryAllocation(of: UInt8.self, capacity: Self.length) { sketch in
            signature.withUnsafeBufferPointer { Self.compress($0, into: sketch) }
            bytes += UnsafeBufferPointer(rebasing: sketch[..<Self.length])
        }
    }

    private static func compress(
        _ signature: UnsafeBufferPointer<UInt32>, into sketch: UnsafeMutableBufferPointer<UInt8>
    ) {
        // A value's own low byte would depend on only eight bits of its shingle.
        for index in 0..<permutations {
            sketch[index] = UInt8(truncatingIfNeeded: (signature[index] &* 0x9e37_79b1) >> 24)
        }
        for band in 0..<bands {
            var hash: UInt32 = 0
            for row in 0..<rowsPerBand { hash = (hash ^ signature[band &* rowsPerBand &+ row]) &* 0x85eb_ca6b }
            sketch[permutations &+ band] = UInt8(truncatingIfNeeded: hash >> 24)
        }
    }

    /// The probability that two texts with this Jaccard similarity share no band.
    package static func missProbability(_ similarity: Double) -> Double {
        func power(_ base: Double, _ exponent: Int) -> Double {
            (0..<exponent).reduce(1) { product, _ in product * base }
        }
        return power(1 - power(similarity, rowsPerBand), bands)
    }
}
