internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce

/// Something that a row has, such as a sentence of a pair, by which it may match rows of other splits.
struct RowPiece: BitwiseCopyable {
    let key: RowKey
    /// A piece matches a split only if no equal piece there has the same owner.
    let owner: UInt64
    let ordinal: Int
    let split: Int16
    /// What kind of piece this is. Of a row's pieces that match, the lowest kind counts.
    let kind: Int16
    var words: Int32 = 0
}

/// The rows that have a piece in common with another split.
struct SharedPieces {
    /// A row and the first row of another split that has its piece.
    struct Match: BitwiseCopyable, Comparable, Codable {
        let row: RowAddress
        let twin: RowAddress
        let kind: Int16
        let twinKind: Int16

        static func < (a: Match, b: Match) -> Bool {
            (a.row, a.twin.table, a.kind, a.twin.ordinal, a.twinKind)
                < (b.row, b.twin.table, b.kind, b.twin.ordinal, b.twinKind)
        }
    }

    /// The matches of one split in another.
    struct Count: Mergeable {
        fileprivate(set) var rowsByKind: [Int16: Int] = [:]
        fileprivate(set) var first: Smallest<Match>

        var rows: Int { rowsByKind.values.reduce(0, +) }

        mutating func merge(_ other: Count) {
            rowsByKind.merge(other.rowsByKind)
            first.merge(other.first)
        }
    }

    /// One for each of `splitPairs`.
    let counts: [Count]
    /// At most one for each row and other split.
    let matches: Partitioned<[Match]>

    /// - Parameter isTelling: Whether equal pieces, from all splits, say anything about their rows.
    init(
        _ name: String, _ data: PartitionedData, pieces: @escaping (MeasuredData) -> [RowPiece],
        isTelling: @escaping (ArraySlice<RowPiece>) -> Bool = { _ in true }
    ) throws {
        let found = data.parts.map(pieces).shuffled("\(name).pieces") { (piece: RowPiece) in piece.key.low }
            .map { Self.matches(among: $0, isTelling: isTelling) }
        matches = found.shuffled("\(name).matches") { (match: Match) in UInt64(match.row.ordinal) }.map { matches in
            let sorted = matches.sorted()
            return sorted.indices.filter { index in
                index == 0
                    || (sorted[index - 1].row, sorted[index - 1].twin.table) != (
                        sorted[index].row, sorted[index].twin.table
                    )
            }.map { sorted[$0] }
        }
        counts = try matches.reduce("\(name).counts") {
            [pairs = data.splitPairs, limit = data.settings.exampleLimit] matches in
            pairs.map { from, other in
                let own = matches.filter { $0.row.table == from && $0.twin.table == other }
                return Count(
                    rowsByKind: Dictionary(own.map { ($0.kind, 1) }, uniquingKeysWith: +),
                    first: Smallest(own, limit: limit))
            }
        }.get()
    }

    typealias Overlap = (from: Int, other: Int, count: Count)

    func overlaps(_ data: PartitionedData) -> [Overlap] { zip(data.splitPairs, counts).map { ($0.from, $0.other, $1) } }

    static func table(_ data: PartitionedData, other: String, rows: String) -> FindingTable<Overlap> {
        [
            .text("from", heading: "Split") { data.splits[$0.from].name },
            .text("in", heading: other) { data.splits[$0.other].name },
            .count("rows", heading: rows) { $0.count.rows },
            .proportion("rows_interval", heading: "Overlap") { ($0.count.rows, of: data.splits[$0.from].rowCount) },
        ]
    }

    /// The value for `Measurement.rows`.
    func flaggedRows(_ data: PartitionedData, kind: String, column: @escaping (Int16) -> String?) throws -> (
        () -> [FlaggedRow]
    )? {
        guard let all = try matches.whole else { return nil }
        return try data.flaggedRows { whole in
            Dictionary(grouping: all) { [$0.row.table, $0.twin.table, Int($0.kind)] }
                .sorted { $0.key.lexicographicallyPrecedes($1.key) }.flatMap { key, matches in
                    whole.leakedRows(
                        matches.map(\.row.ordinal), from: key[0], in: key[1], kind: kind, column: column(Int16(key[2]))
                    ) { _ in nil }
                }
        }
    }

    /// Calls `body` with each set of two or more equal pieces.
    static func forEachRepeat(among pieces: [RowPiece], _ body: (ArraySlice<RowPiece>) -> Void) {
        var pieces = pieces.possiblyRepeated { UInt32($0.key.high >> 32) }
        RadixSort.sort(&pieces) { $0.key.high }
        var start = 0
        while start < pieces.count {
            var end = start + 1
            while end < pieces.count, pieces[end].key == pieces[start].key { end += 1 }
            if end - start > 1 { body(pieces[start..<end]) }
            start = end
        }
    }

    private static func matches(among pieces: [RowPiece], isTelling: (ArraySlice<RowPiece>) -> Bool) -> [Match] {
        var matches: [Match] = []
        forEachRepeat(among: pieces) { equal in
            guard equal.contains(where: { $0.split != equal.first!.split }), isTelling(equal) else { return }
            for (split, others) in Dictionary(grouping: equal, by: \.split) {
                let owners = Set(others.map(\.owner))
                let twin = others.min { ($0.ordinal, $0.kind) < ($1.ordinal, $1.kind) }!
                for piece in equal where piece.split != split && !owners.contains(piece.owner) {
                    matches.append(Match(row: piece.address, twin: twin.address, kind: piece.kind, twinKind: twin.kind))
                }
            }
        }
        return matches
    }
}

extension RowPiece {
    fileprivate var address: RowAddress { RowAddress(table: Int(split), ordinal: ordinal) }
}
