internal import DatasetReader
internal import MapReduce

private let rowsAreVotes =
    "rows are answers, and answers to the same task share their text and position; measure the consensus instead"

extension PartitionedData {
    /// The reason to skip checks that treat rows as independent examples, or `nil` if the rows are not votes.
    func reasonRowsAreVotes() throws -> String? {
        if roles.rowsAreAnswers { return rowsAreVotes }
        guard let task = outline.voteTaskColumn else { return nil }
        return try valueCounts(task).reduce("votes.tasks") { $0.count }.get() < rowCount ? rowsAreVotes : nil
    }
}

extension MeasuredData {
    /// The same as `PartitionedData.reasonRowsAreVotes()`, if this holds all rows.
    var reasonRowsAreVotes: String? {
        if roles.rowsAreAnswers { return rowsAreVotes }
        guard let task = outline.voteTaskColumn else { return nil }
        return valueCodes(task).count < splits.reduce(0) { $0 + $1.rowCount } ? rowsAreVotes : nil
    }
}
