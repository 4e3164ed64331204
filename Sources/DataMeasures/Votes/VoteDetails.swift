internal import DatasetReader
internal import Statistics
internal import TableIO

/// Per-worker statistics from the optional columns of a vote table: time spent and accuracy on gold.
struct VoteDetails {
    /// The recognised names of the time and gold columns, in order of preference.
    private static let timeNames = ["seconds", "lead_time", "work_time", "work_time_in_seconds", "time_spent"]
    private static let goldNames = ["gold", "gold_label", "golden_result"]

    /// The median seconds per answer, by worker code, or nil without a time column.
    let seconds: [Double?]?
    /// The numbers of gold answers and of correct ones, by worker code, or nil without a gold column.
    let gold: [(answers: Int, right: Int)]?

    init(_ votes: Dataset.Votes, _ coded: EncodedVoteColumns) {
        let workers = coded.workers.codes[0]
        let times = Self.column(votes.table, Self.timeNames)?.asNumbers()
        seconds = times.map { times in
            var byWorker = [[Double]](repeating: [], count: coded.workers.count)
            for (worker, time) in zip(workers, times) where worker >= 0 && time.isFinite {
                byWorker[Int(worker)].append(time)
            }
            return byWorker.map { $0.isEmpty ? nil : Quantile.of(sorted: $0.sorted(), 0.5) }
        }
        gold = Self.column(votes.table, Self.goldNames + [ColumnName.snakeCased(votes.label) + "_gold"]).map { column in
            let labels = votes.table[votes.label]!
            var counts = [(answers: Int, right: Int)](repeating: (0, 0), count: coded.workers.count)
            for (row, worker) in workers.enumerated() where worker >= 0 && coded.labels.codes[0][row] >= 0 {
                guard let expected = column.text(row), !expected.isEmpty else { continue }
                counts[Int(worker)].answers += 1
                let isCorrect = labels.text(row).map {
                    $0 == expected || LabelSpellings.key($0) == LabelSpellings.key(expected)
                }
                if isCorrect == true { counts[Int(worker)].right += 1 }
            }
            return counts
        }
    }

    private static func column(_ table: Table, _ names: [String]) -> Column? {
        names.lazy.compactMap { name in table.columns.first { ColumnName.snakeCased($0.name) == name } }.first
    }
}

extension WorkerFindings {
    mutating func add(_ details: VoteDetails) {
        for index in workers.indices {
            let code = Int(workers[index].code)
            workers[index].seconds = details.seconds?[code]
            workers[index].gold = details.gold?[code] ?? workers[index].gold
        }
    }
}
