internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import RowAnalysis

/// Columns without a known role by which rows belong together, so that a random split leaks.
///
/// Rows are related if they share the errors of the baseline: those of one group, or neighbours in time.
struct RelatedRows: Codable {
    private static let minCorrelation = 0.25
    private static let minZ = 4.0
    /// Only the likeliest group columns are tried, since each needs a model without it.
    private static let maxGroupColumns = 2
    private static let minVarianceExplained = 0.03

    private(set) var groups: [String] = []
    private(set) var times: [String] = []

    init(_ sample: ModelSample) {
        guard let rows = sample.baselineRows, let label = sample.label else { return }
        func areRelated(_ errors: (r: Double, z: Double)) -> Bool {
            errors.r >= Self.minCorrelation && errors.z >= Self.minZ
        }
        let candidates = (sample.features + sample.codes).filter { sample.holdsCodes($0) }
            .compactMap { column in column.varianceExplained(ofLabel: label, rows: rows).map { (column, $0) } }
            .filter { $0.1 >= Self.minVarianceExplained }.sorted { $0.1 > $1.1 }.prefix(Self.maxGroupColumns).map(\.0)
        let group = candidates.first { column in
            let heldOut = sample.baseline(without: column.name).crossValidate(rows, threads: sample.threads)
            return areRelated(heldOut.errorCorrelation { column.codes[$0] < 0 ? nil : (column.codes[$0], 0) })
        }
        groups = [group?.name].compactMap { $0 }

        // A year is too coarse for neighbours in time.
        let fine = sample.times.filter { $0.counts.count >= 50 && !sample.data.timeColumns.contains($0.name) }
        guard !fine.isEmpty else { return }
        let series = sample.groups.first ?? group
        times = fine.filter { time in
            let heldOut = sample.baseline(without: time.name).crossValidate(rows, threads: sample.threads)
            return areRelated(
                heldOut.errorCorrelation { row in
                    time.codes[row] < 0 ? nil : (series?.codes[row] ?? 0, Double(time.codes[row]))
                })
        }.map(\.name)
    }
}

extension ModelSample {
    /// Whether the values are whole numbers or have digits. Plain words are far more often categories than names,
    /// unless there are many with about equally many rows, as with the countries or people of a panel.
    fileprivate func holdsCodes(_ column: SampleColumn) -> Bool {
        guard !times.contains(where: { $0.name == column.name }) else { return false }
        guard column.numbers == nil else { return true }
        let (values, rows) = (column.counts.count, column.counts.reduce(0, +))
        if values >= 40, column.counts.allSatisfy({ $0 * values <= 3 * rows }) { return true }
        let cells = texts(column.name).prefix(100).filter { !$0.isEmpty }
        return 10 * cells.count { $0.count <= 64 && $0.contains { $0.isASCIIDigit } } >= 9 * cells.count
    }
}

extension PartitionedData {
    /// Nil unless some split seems random.
    func relatedRows() throws -> RelatedRows? {
        guard try splitDesigns().contains(where: { $0.kind == .random }) else { return nil }
        return try modelSample().result("related_rows", RelatedRows.init).get()
    }
}
