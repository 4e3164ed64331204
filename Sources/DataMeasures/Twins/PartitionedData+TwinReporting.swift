internal import DatasetReader
internal import RowAnalysis

extension PartitionedData {
    /// Describes the first of some rows of a split, each with its twin in the split `other`.
    func examples(_ name: String, of twins: [Twin], in split: Int, other: Int) throws -> [ReportValue] {
        let shown = twins.prefix(settings.exampleLimit)
        let pairs = shown.map {
            RowPair(
                row: RowAddress(table: split, ordinal: $0.row), twin: RowAddress(table: other, ordinal: $0.twinRow),
                texts: ([], []))
        }
        return try zip(describe(name, pairs: pairs), shown).map {
            ReportValue($0, adding: ["closeness": .number($1.closeness)])
        }
    }

    /// Returns a sentence that counts the rows outside the search's guarantee, unless there are none.
    func sentences(onUncovered counts: [(split: Int, rows: Int, total: Int)], missing subject: String) -> [String] {
        let phrases = counts.filter { $0.rows > 0 }.map {
            "\(Wording.count($0.rows)) of \(Wording.count($0.total)) \(splits.count > 1 ? splits[$0.split].name + " " : "")rows"
        }
        guard !phrases.isEmpty else { return [] }
        return [
            "\(subject) may be missed for \(Wording.series(phrases)), which have too little that sets them apart from others"
        ]
    }
}
