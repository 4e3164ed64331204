internal import DatasetReader
internal import MapReduce
internal import TableIO
internal import TextSimilarity

/// Collects example pairs for a report: near duplicates first, then contained texts, then exact duplicates.
///
/// Each pairs a row of the split `from` with a row of the split `other`.
struct SimilarExamples: Mergeable {
    private enum Kind: Int, Codable {
        case near, contained, equal
    }

    /// A class of identical texts in `from`, and one in `other`. All pairs of their rows are examples.
    private struct Match: Comparable, Codable {
        let kind: Kind
        let similarity: Double
        let key: RowKey
        let otherKey: RowKey
        let rank: UInt64
        let otherRank: UInt64
        /// The number of pairs of rows, or at least the limit.
        let pairs: Int

        /// Both directions of a near pair come together.
        private var order: (Int, Double, UInt64, UInt64, UInt64) {
            kind == .near
                ? (kind.rawValue, -similarity, min(rank, otherRank), max(rank, otherRank), rank)
                : (kind.rawValue, 0, rank, otherRank, 0)
        }

        static func < (a: Match, b: Match) -> Bool { a.order < b.order }
    }

    private struct ClassInSplit: Hashable, Codable {
        let key: RowKey
        let split: Int
    }

    private let from: Int
    private let other: Int
    private var matches: Smallest<Match>

    /// - Parameter isShown: Whether two classes may be an example.
    init(_ graph: SimilarityGraph, from: Int, other: Int, limit: Int, isShown: (Int, Int) -> Bool = { _, _ in true }) {
        var matches = Smallest<Match>(limit: limit)
        let (sizes, otherSizes, rows) = (graph.sizes[from], graph.sizes[other], graph.rows)
        func add(_ kind: Kind, _ a: Int, _ b: Int, _ similarity: Double) {
            let isWithinClass = kind == .equal && from == other
            guard sizes[a] > (isWithinClass ? 1 : 0), otherSizes[b] > 0, isShown(a, b) else { return }
            var pairs = RowPairCount()
            if isWithinClass { pairs.add(within: sizes[a]) } else { pairs.add(sizes[a], times: otherSizes[b]) }
            matches.insert(
                Match(
                    kind: kind, similarity: similarity, key: rows.key(of: a), otherKey: rows.key(of: b),
                    rank: rows.rank(of: a), otherRank: rows.rank(of: b), pairs: pairs.value ?? limit))
        }
        for pair in graph.near where graph.owns(pair) {
            add(.near, Int(pair.a), Int(pair.b), pair.similarity)
            if from != other { add(.near, Int(pair.b), Int(pair.a), pair.similarity) }
        }
        for pair in graph.contained where graph.owns(pair) {
            add(.contained, Int(pair.a), Int(pair.b), pair.similarity)
        }
        for textClass in graph.ownClasses { add(.equal, textClass, textClass, 1) }
        (self.from, self.other, self.matches) = (from, other, matches)
    }

    var isEmpty: Bool { matches.sorted.isEmpty }

    mutating func merge(_ other: SimilarExamples) { matches.merge(other.matches) }

    /// Looks up the rows, which takes a pass over the data.
    func reported(_ name: String, _ similar: SimilarClasses, _ data: PartitionedData) throws -> [ReportValue] {
        let limit = matches.limit
        var missing = limit
        let shown = matches.sorted.prefix { match in
            defer { missing -= min(missing, match.pairs) }
            return missing > 0
        }
        guard !shown.isEmpty else { return [] }
        let rows = try firstRows(of: shown, name, similar.parts).mapValues(\.sorted)
        var examples: [ReportValue] = []
        for match in shown {
            for row in rows[ClassInSplit(key: match.key, split: from)]! where examples.count < limit {
                for twin in rows[ClassInSplit(key: match.otherKey, split: other)]!
                where examples.count < limit && (match.kind != .equal || from != other || row < twin) {
                    let text = twin.description.example.first { $0.name == "text" }!.value
                    let label = twin.description.example.filter { $0.name == "label" }
                        .map { ReportValue.Member(name: "twin_label", value: $0.value) }
                    examples.append(
                        .object(
                            row.description.example + [
                                .init(name: "kind", value: .text("\(match.kind)")),
                                .init(name: "similarity", value: .number(match.similarity)),
                                .init(name: "twin_split", value: .text(data.splits[other].name)),
                                .init(name: "twin_row", value: twin.description.location),
                                .init(name: "twin_text", value: text),
                            ] + label))
                }
            }
        }
        return examples
    }

    /// The first rows of each class in the matches: enough for `limit` pairs, even within one class.
    private func firstRows(
        of shown: ArraySlice<Match>, _ name: String, _ parts: Partitioned<KeyedPart>
    ) throws -> [ClassInSplit: Smallest<DescribedRow>] {
        let wanted = Set(
            shown.flatMap { [ClassInSplit(key: $0.key, split: from), ClassInSplit(key: $0.otherKey, split: other)] })
        let limit = min(matches.limit, .max - 1) + 1
        return try parts.reduce(name) { part in
            var found: [ClassInSplit: [DescribedRow]] = [:]
            part.forEachRow { key, split, row in
                let textClass = ClassInSplit(key: key, split: split)
                guard wanted.contains(textClass), found[textClass, default: []].count < limit else { return }
                found[textClass, default: []].append(part.describe(key, split: split, row: row))
            }
            return found.mapValues { Smallest($0, limit: limit) }
        }.get()
    }
}
