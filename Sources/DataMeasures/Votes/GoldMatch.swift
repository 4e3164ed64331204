internal import DatasetReader
internal import QuorumCore

/// Joins aggregated labels with gold labels by task.
struct GoldMatch {
    /// The tasks that have both, sorted by name.
    var pairs: [(row: ConsensusTable.Row, gold: String)] = []
    /// The number of tasks that have votes but no gold label.
    var withoutGold = 0
    /// The gold tasks that have no votes.
    var withoutVotes: [String] = []

    /// - Parameter path: The path of the votes, for the error thrown if no task matches.
    init(_ table: ConsensusTable, _ gold: GoldLabels, votes path: String) throws(DatasetError) {
        var unmatched = gold.labels
        for row in table.rows {
            if let label = unmatched.removeValue(forKey: row.task) {
                pairs.append((row, label))
            } else {
                withoutGold += 1
            }
        }
        withoutVotes = unmatched.keys.sorted()
        guard !pairs.isEmpty else {
            throw DatasetError(
                "no_overlap", gold.path,
                "none of its \(gold.labels.count) tasks appears in \(path) (such as "
                    + "'\(table.rows.first?.task ?? "")'); check that both files use the same task ids")
        }
    }
}
