import Testing

@testable import TableIO

@Suite("Parquet and Arrow files that cannot be read")
struct ArrowDamageTests {
    private let scratch = Scratch()

    private func expect(_ message: String, for file: String) {
        #expect { try TableReader.read(file) } throws: { error in
            (error as? TableError).map { $0.code == .malformed && $0.message.contains(message) } == true
        }
    }

    @Test("The message tells what the file is and what to do")
    func messages() throws {
        let parquet = try Fixture.bytes("types.parquet")
        let arrow = try Fixture.bytes("types.arrow")
        expect("the end of the Parquet file is missing", for: scratch.file("x.parquet", Array(parquet.dropLast(9))))
        expect("the end of the Arrow file is missing", for: scratch.file("x.arrow", Array(arrow.dropLast(9))))
        expect("encrypted", for: scratch.file("x.parquet", parquet.dropLast(4) + Array("PARE".utf8)))
        let table = try TableReader.read(scratch.file("x.parquet", arrow))
        #expect(table.notes.map(\.code) == [.format])
        expect("save it as Feather version 2", for: scratch.file("x.feather", "FEA1....FEA1"))
    }

    /// Deterministic fuzzing: changing a few bytes must yield an error or a table, never a crash.
    @Test(
        "Damaged files are errors or tables",
        arguments: [
            "frames.arrow", "types.arrow", "types-stream.arrow", "runs.arrow", "dictionaries.arrow", "types.parquet",
            "latin.parquet", "unmarked-text.parquet",
        ])
    func mutations(file: String) throws {
        let whole = try Fixture.bytes(file)
        var random = SeededGenerator(seed: 20)
        for _ in 0..<150 {
            var bytes = whole
            for _ in 0..<Int.random(in: 1...4, using: &random) {
                // The footer holds the offsets of everything else.
                let tail = Bool.random(using: &random) ? bytes.count : min(600, bytes.count)
                bytes[bytes.count - Int.random(in: 1...tail, using: &random)] = .random(in: 0...255, using: &random)
            }
            _ = try? TableReader.read(scratch.file("mutated-" + file, bytes))
        }
    }
}

/// A seeded random number generator.
private struct SeededGenerator: RandomNumberGenerator {
    private var state: UInt64

    init(seed: UInt64) { state = seed }

    mutating func next() -> UInt64 {
        state &+= 0x9E37_79B9_7F4A_7C15
        var mixed = (state ^ (state >> 30)) &* 0xBF58_476D_1CE4_E5B9
        mixed = (mixed ^ (mixed >> 27)) &* 0x94D0_49BB_1331_11EB
        return mixed ^ (mixed >> 31)
    }
}
