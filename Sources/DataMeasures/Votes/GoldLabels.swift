package import DatasetReader
internal import QuorumCore
internal import TableIO

/// The known correct labels, read from a file with the columns `task` and `label`.
package struct GoldLabels: Sendable {
    package let path: String
    package let labels: [String: String]

    /// - Parameter votes: If they are rankings or paths, gold is read as such too.
    package init(reading path: String, for votes: VoteTable? = nil, ranks: RankColumns? = nil) throws(DatasetError) {
        var columns = RequiredColumns(table: try DatasetFiles.read(path), path: path)
        var found = VoteColumns.gold(columns.table)
        if votes?.structure == .rankings, let task = VoteColumns.task(in: columns.table) {
            found = found ?? (task, votes?.sourceColumns.label ?? "label")
            if columns.table.columns.count > 2,
                let (option, rank) = try ranks?.find(in: columns.table, keys: [task], path: path)
            {
                columns = try RankColumns.joining(columns, keys: [task], option: option, rank: rank)
                found = (task, rank)
            }
        }
        let tasks = try columns.require(found?.task ?? "task").withWholeNumbers
        var answers = try columns.require(found?.label ?? "label", mayBeEmpty: true)
        if let rule = votes?.rule {
            answers = try rule.canonical(answers, path: path, isExact: true) { "task '\(tasks.text($0) ?? "")'" }.column
        }
        var labels: [String: String] = [:]
        for row in 0..<tasks.count {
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
