internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import RowAnalysis
internal import TableIO

/// The rows of one class, in a split other than training, that lie between two other rows.
///
/// Interpolation makes a large share of a class, so a sample of the rows outside training shows it. Their neighbours are
/// searched among all rows of their class.
struct InterpolatedRows {
    private static let minRows = 5
    private static let minShare = 0.02
    /// Columns that depend on each other put rows of every class on lines.
    private static let minFactor = 3.0
    /// A first search takes this many rows of each class, or more if that takes at most `trialComparisons`.
    private static let minTrialRows = 64
    private static let trialComparisons = 10_000_000
    /// All sampled rows are searched if the first search finds this many in one class.
    private static let minTrialHits = 2

    /// A sampled row outside training.
    private struct Query: Codable {
        let row: RowAddress
        /// Nil if the row's numbers recur, so that it needs no search.
        let point: [Double]?
    }

    private struct Sample: Codable {
        let interpolation: Interpolation
        /// By class, in canonical order.
        let queries: [[Query]]
    }

    let statement: Message
    let values: ReportValue
    let examples: [ReportValue]
    let rows: [RowAddress]

    /// Nil unless one class has clearly more such rows than the others.
    init?(_ name: String, _ data: PartitionedData, classes: LabelClasses) throws {
        let sampled = try data.modelSample().result("\(name).queries") { Self.sample($0, classes) }
        guard let sample = try sampled.get() else { return nil }
        func search(_ step: String, _ queries: [[Query]]) throws -> [[Query]] {
            try Self.interpolated(among: queries, "\(name).\(step)", sample.interpolation, classes, data)
        }
        let trialRows = max(Self.minTrialRows, Self.trialComparisons / data.rowCount)
        let trial = sample.queries.map { Array($0.prefix(trialRows)) }
        var between = try search("trial", trial)
        if sample.queries.contains(where: { $0.count > trialRows }) {
            guard between.contains(where: { $0.count >= Self.minTrialHits }) else { return nil }
            between = try search("all", sample.queries)
        }
        let label = between.indices.max { (between[$0].count, $0) < (between[$1].count, $1) }!
        let (found, size) = (between[label], sample.queries[label].count)
        let shares = zip(between, sample.queries).filter { $1.count >= Self.minRows }
            .map { Double($0.count) / Double($1.count) }
        let share = Double(found.count) / Double(size)
        guard found.count >= Self.minRows, share >= Self.minShare, share > Self.minFactor * shares.min()! else {
            return nil
        }
        let className = Excerpt.of(classes.names[label])
        statement = Message(
            "\(percent: share) of the rows labeled '\(subject: classes.names[label])' outside training lie on the line "
                + "between two other rows, which suggests interpolation, such as SMOTE, before the split")
        values = ["class": .text(className), "rows": .integer(found.count), "of_rows": .integer(size)]
        let shown = found.prefix(data.settings.exampleLimit).map(\.row)
        let described = try data.describe("\(name).examples", shown)
        examples = shown.map { .object(described[$0]!.example) }
        rows = between.joined().map(\.row).sorted()
    }

    private static func sample(_ sample: ModelSample, _ classes: LabelClasses) -> Sample? {
        guard sample.label?.numbers == nil, let interpolation = Interpolation(sample.features) else { return nil }
        let columns = interpolation.columns.map { name in sample.features.first { $0.name == name }! }
        var queries = [[Query]](repeating: [], count: classes.count)
        for split in sample.otherSplits {
            let labels = classes.codes(in: sample.data, split: split)
            for row in sample.labeledRows(of: split) {
                let place = sample.place(row).row
                guard case let label = Int(labels[place]), label >= 0 else { continue }
                let point = Interpolation.point(ofRow: row, in: columns)
                queries[label].append(Query(row: sample.data.address(split, row: place), point: point))
            }
        }
        return queries.joined().contains { $0.point != nil }
            ? Sample(interpolation: interpolation, queries: queries) : nil
    }

    /// Returns the queries of each class that lie between two rows of that class.
    private static func interpolated(
        among queries: [[Query]], _ name: String, _ interpolation: Interpolation, _ classes: LabelClasses,
        _ data: PartitionedData
    ) throws -> [[Query]] {
        let searched = queries.map { $0.filter { $0.point != nil } }
        let points = searched.map { $0.map { $0.point! } }
        let neighbours = try data.parts.reduce(name) { part in
            var found: [[Interpolation.Neighbours]] = []
            for (index, split) in part.splits.enumerated() where split.rowCount > 0 {
                let cells = interpolation.columns.map { split.table[$0]!.asNumbers()! }
                var rows = [[Int32]](repeating: [], count: classes.count)
                for (row, label) in classes.codes(in: part, split: index).enumerated() where label >= 0 {
                    rows[Int(label)].append(Int32(row))
                }
                found.merge(
                    zip(points, rows).map {
                        $0.isEmpty
                            ? []
                            : interpolation.neighbours(of: $0, among: $1, in: cells, threads: part.settings.threads)
                    })
            }
            return found
        }.get()
        return zip(searched, neighbours).map {
            zip($0, $1).filter { interpolation.lies($0.point!, between: $1) }.map(\.0)
        }
    }
}

extension Interpolation.Neighbours: Mergeable {}
