internal import Consensus
internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// A dataset's votes, dictionary-encoded in sorted order. Rows without a task, worker or label are skipped.
struct EncodedVoteColumns {
    let votes: CodedVotes
    let tasks: ValueCodes
    let workers: ValueCodes
    let labels: ValueCodes

    /// Fails if a column is missing.
    ///
    /// - Parameter includingUnsettled: Whether to keep a version's votes on the tasks that it leaves out. A report must
    ///   not quote those, because its reader may still be asked them.
    init?(_ votes: Dataset.Votes, includingUnsettled: Bool = false) {
        let votes = (includingUnsettled ? votes : votes.onSettledTasks ?? votes).normalised
        guard let task = votes.table[votes.task], let worker = votes.table[votes.worker],
            let label = votes.table[votes.label]
        else { return nil }
        let tasks = ValueCodes([task]).ordered()
        let workers = ValueCodes([worker]).ordered()
        let labels = ValueCodes([label]).ordered()
        let rows = (0..<votes.table.rowCount).filter { row in
            tasks.codes[0][row] >= 0 && workers.codes[0][row] >= 0 && labels.codes[0][row] >= 0
        }
        self.votes = CodedVotes(
            items: rows.map { tasks.codes[0][$0] }, workers: rows.map { workers.codes[0][$0] },
            labels: rows.map { labels.codes[0][$0] })
        self.tasks = tasks
        self.workers = workers
        self.labels = labels
    }
}

extension Dataset.Votes {
    /// A version's votes on its own examples, or nil if there are no others.
    var onSettledTasks: Dataset.Votes? { without(flag: "on_unsettled_task") }

    /// A version's votes on the tasks whose label no reviewer has set, or nil if there are no others.
    var onUnreviewedTasks: Dataset.Votes? { without(flag: "on_reviewed_task") }

    func filter(_ isIncluded: (_ row: Int) -> Bool) -> Dataset.Votes {
        let rows = (0..<table.rowCount).filter(isIncluded)
        var votes = Dataset.Votes(
            table: Table(columns: table.columns.map { $0.rows(rows) }), task: task, worker: worker, label: label,
            origin: origin, areTranscripts: areTranscripts)
        votes.question = question
        return votes
    }

    private func without(flag: String) -> Dataset.Votes? {
        guard question != nil, case .bool(let flags)? = table[flag]?.storage, flags.contains(true) else { return nil }
        return filter { !flags[$0] }
    }

    /// The votes with transcripts replaced by their normalised form, so that matching answers are equal.
    fileprivate var normalised: Dataset.Votes {
        guard areTranscripts, let column = table[label], case .utf8(let texts) = column.storage else { return self }
        let keys = (0..<texts.count).lazy.map {
            AnswerKey.key(for: texts.string($0), kind: .transcription, normalisation: .default)
        }
        return replacing(label: Column(name: label, storage: .utf8(UTF8Column(keys)), validity: column.validity))
    }
}
