internal import RowAnalysis

extension ModelSample {
    private static let minTrainingRows = 100
    private static let maxTrainingRows = 6000
    private static let maxClasses = 200

    /// The rows that the baseline learns from, or nil if it cannot be trained.
    var baselineRows: [Int]? {
        let rows = Array(labeledRows(of: data.trainingSplit).prefix(Self.maxTrainingRows))
        guard let label, rows.count >= Self.minTrainingRows, space != nil, !data.schema.isMultiLabel,
            label.counts.count > 1, label.numbers != nil || label.counts.count <= Self.maxClasses
        else { return nil }
        return rows
    }

    /// - Precondition: There are `baselineRows`.
    func baseline(without column: String? = nil) -> Baseline {
        Baseline(label: label!, columns: features.filter { $0.name != column }, words: words)
    }
}
