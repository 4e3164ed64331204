import CBOR
import QuorumCore
import Testing

@Suite struct CBORTests {
    private indirect enum Tree: Codable, Equatable {
        case leaf(Int?, weights: [Double])
        case branch([String: Tree], flags: [Bool])
    }

    private let tree = Tree.branch(
        ["é": .leaf(nil, weights: []), "": .branch(["x": .leaf(.min, weights: [0.1, .infinity])], flags: [])],
        flags: [true, false])

    @Test func matchesTheExamplesOfRFC8949() throws {
        #expect(try CBOR.encode(23).hexadecimal == "17")
        #expect(try CBOR.encode(24).hexadecimal == "1818")
        #expect(try CBOR.encode(1_000_000).hexadecimal == "1a000f4240")
        #expect(try CBOR.encode(UInt64.max).hexadecimal == "1bffffffffffffffff")
        #expect(try CBOR.encode(-1000).hexadecimal == "3903e7")
        #expect(try CBOR.encode(1.1).hexadecimal == "fb3ff199999999999a")
        #expect(try CBOR.encode("ü").hexadecimal == "62c3bc")
        #expect(try CBOR.encode([UInt8]([1, 2, 3, 4])).hexadecimal == "4401020304")
        #expect(try CBOR.encode(["a": [true, nil]]).hexadecimal == "a1616182f5f6")
    }

    @Test func writesNumbersAsTypedArrays() throws {
        #expect(try CBOR.encode([Int32]([1, -1])).hexadecimal == "d84e4801000000ffffffff")
        #expect(throws: DecodingError.self) { try CBOR.decode([UInt32].self, from: try CBOR.encode([Int32]([1]))) }
    }

    @Test func decodesWhatItEncodes() throws {
        #expect(try CBOR.decode(Tree.self, from: try CBOR.encode(tree)) == tree)
    }

    @Test func rejectsEveryTruncationAndSurvivesDamage() throws {
        let bytes = try CBOR.encode(tree)
        for length in bytes.indices {
            #expect(throws: DecodingError.self) { try CBOR.decode(Tree.self, from: Array(bytes[..<length])) }
        }
        var generator = SplitMix64(seed: 1)
        let rejected = (0..<3000).count { _ in
            var damaged = bytes
            damaged[Int.random(in: bytes.indices, using: &generator)] = .random(in: 0...255, using: &generator)
            return (try? CBOR.decode(Tree.self, from: damaged)) == nil
        }
        #expect(rejected > 1500)
    }

    @Test func rejectsHugeLengthsAndDeepNesting() {
        for bytes in [[0x9B] + [UInt8](repeating: 0xFF, count: 8), [UInt8](repeating: 0x81, count: 100_000)] {
            #expect(throws: DecodingError.self) { try CBOR.decode([String].self, from: bytes) }
        }
    }
}
