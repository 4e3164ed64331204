internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import TableIO

/// Distinct byte strings and how often each occurs, in one part or one bucket.
struct StringCounts: Sendable {
    private(set) var strings = UTF8Column()
    private(set) var counts: [Int] = []
    /// In a part: the highest count that a string left out of the list can have. It is 0 if the list is complete.
    var cutoff = 0
    /// In a bucket: for each string, the sum of the cutoffs of the parts that listed it.
    private(set) var listedCutoffs: [Int] = []

    init() {}

    mutating func append(_ string: some Sequence<UInt8>, count: Int) {
        strings.append(string)
        counts.append(count)
    }

    /// Calls `body` with each index and its string.
    func forEachString(_ body: (Int, UnsafeRawBufferPointer) -> Void) {
        strings.withCells { cells in for index in counts.indices { body(index, cells[index]) } }
    }
}

extension StringCounts {
    /// What one part sends to one bucket.
    fileprivate struct Piece: Codable {
        var bytes: [UInt8] = []
        var lengths: [UInt32] = []
        var counts: [UInt32] = []
        let cutoff: Int

        var column: Column {
            let offsets = lengths.reduce(into: [0]) { $0.append($0[$0.count - 1] + Int($1)) }
            return Column(name: "", storage: .utf8(UTF8Column(bytes: bytes, offsets: offsets)), validity: [])
        }

        mutating func append(_ string: UnsafeRawBufferPointer, count: Int) {
            bytes += string
            lengths.append(UInt32(string.count))
            counts.append(UInt32(count))
        }
    }

    fileprivate func divided(among buckets: Buckets, by key: (UnsafeRawBufferPointer) -> UInt64) -> [Int: Piece] {
        var pieces: [Int: Piece] = [:]
        forEachString { index, string in
            pieces[buckets.bucket(of: key(string)), default: Piece(cutoff: cutoff)].append(string, count: counts[index])
        }
        return pieces
    }

    fileprivate init(merging pieces: [Piece]) {
        guard !pieces.isEmpty else { return }
        let dictionary = ValueCodes(pieces.map(\.column))
        strings = dictionary.values.asText()
        counts = Array(repeating: 0, count: dictionary.count)
        listedCutoffs = counts
        for (piece, codes) in zip(pieces, dictionary.codes) {
            for (code, count) in zip(codes, piece.counts) {
                counts[Int(code)] += Int(count)
                listedCutoffs[Int(code)] += piece.cutoff
            }
        }
    }
}

extension Partitioned where Element == StringCounts {
    /// Adds up the counts of all parts. Strings with the same key are then in one bucket.
    func summed(
        _ name: String, by key: @escaping (UnsafeRawBufferPointer) -> UInt64 = { ByteHash.hash($0, seed: 0) }
    ) -> Partitioned<StringCounts> {
        shuffled(name, divide: { $0.divided(among: $1, by: key) }, merge: { StringCounts(merging: $0) })
    }
}
