public import QuorumCore

/// Votes with named tasks, workers and labels, ready to be aggregated.
///
///     let votes = VoteSet([
///         Vote(task: "photo-1", worker: "w1", label: "cat"),
///         Vote(task: "photo-1", worker: "w2", label: "cat"),
///         Vote(task: "photo-1", worker: "w3", label: "dog"),
///     ])
///     try votes.consensus(by: .majority)["photo-1"]?.label  // "cat"
public struct VoteSet: Sendable {
    /// The label that a voting method chose for a task.
    public struct Decision: Equatable, Sendable {
        /// The most probable label. In a tie, it is the first in byte order.
        public let label: String
        public let probability: Double
        public let isTie: Bool
    }

    /// The distinct tasks, in byte order.
    public let tasks: [String]
    /// The distinct workers, in byte order.
    public let workers: [String]
    /// The distinct labels, in byte order.
    public let labels: [String]
    /// The votes as indices into `tasks`, `workers` and `labels`, for types such as `Agreement` and `DawidSkene`.
    public let coded: CodedVotes

    /// Creates a set from votes in submission order. If a worker votes on a task more than once, the last vote counts.
    public init(_ votes: some Collection<Vote>) {
        let tasks = Self.encode(votes.map(\.task))
        let workers = Self.encode(votes.map(\.worker))
        let labels = Self.encode(votes.map(\.label))
        self.tasks = tasks.names
        self.workers = workers.names
        self.labels = labels.names
        coded = CodedVotes(items: tasks.codes, workers: workers.codes, labels: labels.codes)
    }

    /// Returns the consensus label of each task.
    ///
    /// - Parameter weights: The workers' weights for `weightedMajority`. Workers who are not listed have weight 1.
    /// - Precondition: No weight is negative.
    public func consensus(
        by method: VotingMethod = .majority, weights: [String: Double] = [:]
    ) throws(AggregationError) -> [String: Decision] {
        guard !tasks.isEmpty else { return [:] }
        let posteriors = try method.aggregate(coded, weights: workers.map { weights[$0] ?? 1 }).posteriors
        var decisions: [String: Decision] = [:]
        for (item, task) in tasks.enumerated() {
            decisions[task] = posteriors.decision(item).map {
                Decision(label: labels[Int($0.label)], probability: $0.probability, isTie: $0.isTie)
            }
        }
        return decisions
    }

    /// Treats the labels as transcripts and returns the consensus transcript of each task.
    ///
    /// - Parameter normalisation: The differences to ignore when comparing words.
    public func transcripts(
        by method: TranscriptMethod = .rover, normalisation: TextNormalisation = .default
    ) -> [String: TranscriptConsensus] {
        guard !tasks.isEmpty else { return [:] }
        let aggregate = method.aggregate(coded, texts: labels, normalisation: normalisation)
        return Dictionary(uniqueKeysWithValues: zip(tasks, aggregate.consensus))
    }

    /// Numbers the distinct values in byte order, so that results do not depend on the order of the votes.
    private static func encode(_ values: [String]) -> (names: [String], codes: [Int32]) {
        let names = Set(values).sorted { $0.utf8.lexicographicallyPrecedes($1.utf8) }
        var codebook = Codebook<String>()
        for name in names { codebook.code(of: name) }
        return (names, values.map { codebook.code(of: $0) })
    }
}
