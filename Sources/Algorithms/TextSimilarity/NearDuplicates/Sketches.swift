internal import CoreAlgorithms

/// Compact summaries of texts for similarity search: a content hash per text and a sketch per kind of shingle.
///
/// A sketch is a MinHash signature with its LSH bands (`bytes`) and, for word shingles, fingerprints for
/// finding contained texts (`passages`). A row has up to two sketches, so sketch and row indices differ.
struct Sketches: Sendable {
    /// The content hash of each row, or 0 if it has no text.
    private(set) var contentHashes: [UInt64] = []

    /// The row of each sketch.
    private(set) var rows: [Int32] = []
    private(set) var kinds: [Shingles.Kind] = []
    /// `Sketcher.length` bytes per sketch.
    private(set) var bytes: [UInt8] = []
    /// The winnowed passages of all sketches, concatenated. `passageEnds` delimits them.
    private(set) var passages: [UInt32] = []
    private(set) var passageEnds: [Int] = []
    /// The high 32 bits of each of `passages`, if they were asked for.
    private var passageHighs: [UInt32]?

    var count: Int { rows.count }

    func passageRange(of sketch: Int) -> Range<Int> {
        (sketch == 0 ? 0 : passageEnds[sketch - 1])..<passageEnds[sketch]
    }

    /// The distinct 64-bit passages of a sketch. Requires `widePassages`.
    func widePassages(of sketch: Int) -> [UInt64] {
        var wide = passageRange(of: sketch).map { UInt64(passageHighs![$0]) << 32 | UInt64(passages[$0]) }
        wide.sortUnique()
        return wide
    }

    /// Identifies a sketch's bucket in one band.
    ///
    /// It stands for 48 bits: the band's five signature bytes and its hash byte. Even among 10¹¹ texts, only one in
    /// a hundred shares any bucket by chance. Its lowest bit is the kind of shingle.
    @inline(__always)
    func bucketKey(of sketch: Int, band: Int) -> UInt64 {
        let start = sketch * Sketcher.length
        let values = bytes.withUnsafeBytes { ByteChunk($0, at: start + band * Sketcher.rowsPerBand).bits }
        let key = values << (64 - 8 * Sketcher.rowsPerBand) | UInt64(bytes[start + Sketcher.permutations + band])
        return ByteHash.hash(word: key, seed: UInt64(band)) & ~1 | UInt64(kinds[sketch].rawValue)
    }

    private static let blockLength = 1024

    /// - Parameters:
    ///   - columns: The texts of each split. Rows are numbered consecutively across splits.
    ///   - boilerplate: The shingles to exclude.
    ///   - widePassages: Whether to keep all 64 bits of each passage. One machine has few enough texts for 32.
    /// - Complexity: O(bytes + shingles · permutations).
    init(_ columns: [PackedTexts], boilerplate: BoilerplateShingles?, widePassages: Bool = false, threads: Int) {
        var blocks: [(column: Int, rows: Range<Int>, first: Int)] = []
        var total = 0
        for (index, column) in columns.enumerated() {
            for start in stride(from: 0, to: column.count, by: Self.blockLength) {
                blocks.append((index, start..<min(start + Self.blockLength, column.count), total + start))
            }
            total += column.count
        }
        self = parallelReduce(blocks.count, threads: threads, into: Sketches(widePassages: widePassages)) { [blocks] in
            let (block, text) = (blocks[$0], columns[blocks[$0].column])
            var sketches = Sketches(widePassages: widePassages)
            var sketcher = Sketcher()
            var shingles = Shingles(excluding: boilerplate)
            text.withCells { cells in
                for row in block.rows {
                    guard text.isValid(row) else {
                        sketches.contentHashes.append(0)
                        continue
                    }
                    sketches.add(
                        cells[row], row: Int32(block.first + row - block.rows.lowerBound), &shingles, &sketcher)
                }
            }
            return sketches
        } combine: { [total] all, part, _ in
            all.append(part, progress: Double(all.contentHashes.count + part.contentHashes.count) / Double(total))
        }
    }

    private init(widePassages: Bool) { passageHighs = widePassages ? [] : nil }

    private mutating func add(
        _ text: UnsafeRawBufferPointer, row: Int32, _ shingles: inout Shingles, _ sketcher: inout Sketcher
    ) {
        shingles.readWords(text)
        let content = shingles.contentHash(text)
        contentHashes.append(content ?? 0)
        guard content != nil else { return }
        if shingles.usesWordShingles {
            shingles.makeWordShingles()
            add(row, .words, shingles.hashes, &sketcher)
        }
        if shingles.usesCharacterShingles {
            shingles.makeCharacterShingles()
            add(row, .characters, shingles.hashes, &sketcher)
        }
    }

    private mutating func add(_ row: Int32, _ kind: Shingles.Kind, _ hashes: [UInt64], _ sketcher: inout Sketcher) {
        rows.append(row)
        kinds.append(kind)
        sketcher.appendSketch(of: hashes, to: &bytes)
        if kind == .words {
            Winnowing.forEachFingerprint(of: hashes) { passage in
                passages.append(UInt32(truncatingIfNeeded: passage))
                passageHighs?.append(UInt32(passage >> 32))
            }
        }
        passageEnds.append(passages.count)
    }

    private mutating func append(_ other: Sketches, progress: Double) {
        let base = passages.count
        contentHashes += other.contentHashes
        rows += other.rows
        kinds += other.kinds
        bytes.append(contentsOf: other.bytes, progress: progress)
        passages.append(contentsOf: other.passages, progress: progress)
        passageHighs? += other.passageHighs ?? []
        passageEnds += other.passageEnds.map { base + $0 }
    }
}
