internal import DatasetReader
internal import RowAnalysis

/// The rows of one class, in a split other than training, that lie between two other rows.
struct InterpolatedRows: Codable {
    private static let minRows = 5
    private static let minShare = 0.02
    /// Columns that depend on each other put rows of every class on lines.
    private static let minFactor = 3.0

    let summary: String
    let values: ReportValue
    let examples: [ReportValue]
    let rows: [RowAddress]

    /// Nil unless one class has clearly more such rows than the others.
    init?(_ sample: ModelSample) {
        guard let label = sample.label, label.numbers == nil, let interpolation = Interpolation(sample.features)
        else { return nil }
        let queries = sample.otherSplits.flatMap(sample.labeledRows)
        let limit = interpolation.space.maxCandidates(queries: queries.count)
        let between = interpolation.rows(
            among: queries, between: queries + sample.training.prefix(max(0, limit - queries.count)),
            threads: sample.threads)
        let byClass = Dictionary(grouping: between) { label.codes[$0] }
        guard let (code, found) = byClass.max(by: { ($0.value.count, $0.key) < ($1.value.count, $1.key) }) else {
            return nil
        }
        let sizes = Dictionary(queries.map { (label.codes[$0], 1) }, uniquingKeysWith: +)
        let shares = sizes.filter { $0.value >= Self.minRows }.map { Double(byClass[$0]?.count ?? 0) / Double($1) }
        let share = Double(found.count) / Double(sizes[code]!)
        guard found.count >= Self.minRows, share >= Self.minShare, share > Self.minFactor * shares.min()! else {
            return nil
        }
        let name = Excerpt.of(sample.classNames[code])
        summary =
            "\(Wording.percent(share)) of the rows labeled '\(name)' outside training lie on the line between two "
            + "other rows, which suggests interpolation, such as SMOTE, before the split"
        values = ["class": .text(name), "rows": .integer(found.count), "of_rows": .integer(sizes[code]!)]
        examples = found.prefix(sample.data.settings.exampleLimit).map { .object(sample.example($0)) }
        rows = between.map(sample.place).map { sample.data.address($0.split, row: $0.row) }.sorted()
    }
}
