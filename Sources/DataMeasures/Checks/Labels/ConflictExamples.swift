internal import DatasetReader
internal import MapReduce

/// Lists the largest groups of identical inputs with conflicting labels, with the row count of each label.
enum ConflictExamples {
    /// A group with more than one label. The largest come first.
    private struct Conflict: Comparable, Codable {
        let first: KeyedRow
        let rows: Int

        static func < (a: Conflict, b: Conflict) -> Bool { (b.rows, a.first) < (a.rows, b.first) }
    }

    /// The labeled rows of a group.
    private struct Labels: Mergeable {
        var first = Smallest<DescribedRow>(limit: 1)
        /// The number of rows with each label. Labels are bytes, because `String` would equate some different ones.
        var counts: [[UInt8]: Int] = [:]

        mutating func merge(_ other: Labels) {
            first.merge(other.first)
            counts.merge(other.counts)
        }
    }

    static func of(_ data: PartitionedData, _ variant: RowEquality) throws -> [ReportValue] {
        let largest = try data.groupedRows(variant).reduce("labels.conflicts.largest") {
            [limit = data.settings.exampleLimit] in Self.largest($0, limit: limit)
        }.get().sorted.map(\.first.key)
        guard !largest.isEmpty else { return [] }
        let labels = try data.parts.reduce("labels.conflicts.examples") { [isLocal = data.parts.job.isLocal] part in
            guard !isLocal else {
                return Self.labels(of: largest, in: KeyedPart(whole: part, groups: part.rowGroups(variant).groupOfRow))
            }
            let keys = part.rowKeys(variant)
            return Self.labels(of: largest, in: KeyedPart(part) { keys[$0][$1] })
        }.get()
        return largest.map { key in
            let counts = labels[key]!.counts.map { (name: String(decoding: $0.key, as: UTF8.self), count: $0.value) }
                .sorted { ($1.count, $0.name) < ($0.count, $1.name) }
            return ReportValue(
                labels[key]!.first.sorted[0].description.example.filter { $0.name != "label" },
                adding: ["labels": .object(counts.map { .init(name: $0.name, value: .integer($0.count)) })])
        }
    }

    /// Near duplicates with different labels, from the first splits that have any.
    static func near(_ data: PartitionedData) throws -> [ReportValue] {
        let (similar, labeled) = (SimilarClasses(data), data.splits.indices.filter(data.hasLabels))
        let pairs = labeled.flatMap { from in labeled.filter { $0 <= from }.map { (from: from, other: $0) } }
        let found = try similar.graph.reduce("labels.conflicts.near_pairs") {
            [limit = data.settings.exampleLimit] graph in
            var labels = [Int32](repeating: -1, count: graph.rows.groupCount)
            for split in labeled { graph.rows.forEachLabel(in: split) { text, label, _ in labels[text] = label } }
            return pairs.map { from, other in
                SimilarExamples(graph, from: from, other: other, limit: limit) { a, b in
                    min(labels[a], labels[b]) >= 0 && labels[a] != labels[b]
                }
            }
        }.get()
        return try found.first { !$0.isEmpty }?.reported("labels.conflicts.near_examples", similar, data) ?? []
    }

    /// Returns the conflicting labels of the first example, whether that is a group or a pair of near duplicates.
    static func labels(ofFirst examples: [ReportValue]) -> [String] {
        if case .object(let counts) = examples.first?["labels"] { return counts.map(\.name) }
        return ["label", "twin_label"].compactMap { examples.first?[$0]?.stringValue }
    }

    private static func largest(_ equal: GroupedRows, limit: Int) -> Smallest<Conflict> {
        let splits = Array(0..<equal.splitCount)
        // Groups are numbered in the order of their first rows.
        let conflicts = LabeledGroups(equal).conflicts(in: splits)
            .sorted { ($1.rows, $0.group) < ($0.rows, $1.group) }.prefix(limit)
        let firstRows = splits.map { equal.firstRows(of: conflicts.map(\.group), in: $0) }
        return Smallest(
            conflicts.map { group, rows in Conflict(first: firstRows.compactMap { $0[group] }[0], rows: rows) },
            limit: limit)
    }

    private static func labels(of keys: [RowKey], in part: KeyedPart) -> [RowKey: Labels] {
        let (wanted, codes) = (Set(keys), part.data.labelCodes!)
        var found: [RowKey: Labels] = [:]
        part.forEachRow { key, split, row in
            let code = codes.codes[split][row]
            guard code >= 0, wanted.contains(key) else { return }
            if found[key] == nil {
                found[key] = Labels(first: Smallest([part.describe(key, split: split, row: row)], limit: 1))
            }
            found[key]!.counts[Array(codes.value(code).utf8), default: 0] += 1
        }
        return found
    }
}
