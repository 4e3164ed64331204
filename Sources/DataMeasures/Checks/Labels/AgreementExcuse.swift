internal import Consensus
internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// Why labels can be used although their annotators agree too little.
enum AgreementExcuse {
    /// A reviewer has set some labels, and people agree on the others.
    case reviewed
    /// The others agree among themselves.
    case annotator(String, alphaWithout: Double)

    /// Leaving out the worst of equally careless annotators gains less.
    private static let minGain = 0.1

    init?(_ votes: Dataset.Votes) {
        if let rest = votes.onUnreviewedTasks, Self.agreement(rest).alpha >= LabelAgreement.tentativeAlpha {
            self = .reviewed
            return
        }
        guard let columns = EncodedVoteColumns(votes), let suspect = Self.mostOftenAlone(columns.votes) else {
            return nil
        }
        let all = Self.agreement(votes)
        let others = Self.agreement(votes.filter { columns.workers.codes[0][$0] != suspect })
        // Where the suspect was one of two, nothing confirms the other answer.
        guard 2 * others.tasks >= all.tasks,
            others.alpha >= max(LabelAgreement.tentativeAlpha, all.alpha + Self.minGain)
        else { return nil }
        self = .annotator(Excerpt.of(columns.workers.value(suspect)), alphaWithout: others.alpha)
    }

    var phrase: Message {
        switch self {
        case .reviewed: "this only warns, because a reviewer has set the labels on which people differed"
        case .annotator(let name, let alpha):
            "this only warns, because '\(subject: name)' alone causes it: the others reach \(decimal: alpha)"
        }
    }

    var advice: Message {
        switch self {
        case .reviewed: "Add the reviewer's decisions to the guidelines, and check some labels on which people agreed."
        case .annotator(let name, _): "Read the answers of '\(subject: name)', and exclude them if they are careless."
        }
    }

    /// The coefficient, which is 1 if no answers differ, and the number of tasks with two answers.
    private static func agreement(_ votes: Dataset.Votes) -> (alpha: Double, tasks: Int) {
        guard let columns = EncodedVoteColumns(votes), case let tasks = Agreement(columns.votes).comparedItems,
            tasks > 0
        else { return (1, 0) }
        let answers = (0..<Int32(columns.labels.count)).map { columns.labels.value($0) }
        let figure = LabelAgreement.agreement(of: votes, columns.votes, answers: answers)
        return (figure.value ?? figure.meanSimilarity ?? (figure.whole.observed == 1 ? 1 : 0), tasks)
    }

    /// The annotator with the most answers that nobody else on the task gave.
    private static func mostOftenAlone(_ votes: CodedVotes) -> Int32? {
        var counts = [Int](repeating: 0, count: votes.workerCount)
        for range in (0..<votes.itemCount).map(votes.votes) where range.count > 1 {
            for alike in Dictionary(grouping: range, by: { votes.labels[$0] }).values where alike.count == 1 {
                counts[Int(votes.workers[alike[0]])] += 1
            }
        }
        return counts.indices.max { counts[$0] < counts[$1] }.map(Int32.init)
    }
}
