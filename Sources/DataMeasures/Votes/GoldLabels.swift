package import DatasetReader
internal import TableIO

/// The known correct labels, read from a file with the columns `task` and `label`.
package struct GoldLabels: Sendable {
    package let path: String
    package let labels: [String: String]

    package init(reading path: String) throws(DatasetError) {
        let table = try DatasetFiles.read(path)
        let columns = RequiredColumns(table: table, path: path)
        let found = VoteColumns.gold(table)
        let tasks = try columns.require(found?.task ?? "task").withWholeNumbers
        let answers = try columns.require(found?.label ?? "label", mayBeEmpty: true)
        var labels: [String: String] = [:]
        for row in 0..<table.rowCount {
            let task = tasks.text(row)!
            guard labels.updateValue(answers.text(row)!, forKey: task) == nil else {
                throw DatasetError(
                    "duplicate", path, "row \(row + 1) names task '\(task)' again; keep one row per task")
            }
        }
        self.path = path
        self.labels = labels
    }

    private init(path: String, labels: [String: String]) {
        self.path = path
        self.labels = labels
    }

    /// A copy in which each label uses the spelling found in the votes.
    func spelled(as votes: VoteTable) -> GoldLabels {
        let answers = votes.answers
        let voted = Set(answers)
        let spellings = Dictionary(
            answers.map { (LabelSpellings.key($0), $0) }, uniquingKeysWith: { first, _ in first })
        return GoldLabels(
            path: path,
            labels: labels.mapValues { voted.contains($0) ? $0 : spellings[LabelSpellings.key($0)] ?? $0 })
    }
}
