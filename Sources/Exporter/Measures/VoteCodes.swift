internal import Consensus
internal import LabelStore
internal import QuorumCore
internal import TableIO

/// Answers encoded as integers, for the agreement coefficients.
struct VoteCodes {
    private(set) var workers: [UserID: Int32] = [:]
    /// The number of all answers.
    private(set) var count = 0
    /// The number of answers given without seeing any other.
    private(set) var blind = 0
    /// The answers to the latest task. They count once, however many rows it has.
    private var counted: [AnnotationID] = []
    private var latestTask: TaskID?
    private let minVotes: Int
    /// The distinct answers, indexed by code. Keeping the votes' own strings would fragment the heap that they came from.
    private var answers = UTF8Column()
    /// The code of each answer by its hash. If that is taken by another answer, the next free number is used.
    private var codes: [Int32: Int32] = [:]
    /// The first few of `answers`, which are all of them if they are classes.
    private var firstAnswers: [String] = []
    private var taskCount: Int32 = 0
    // These three arrays have one element per stored vote.
    private var taskCodes: [Int32] = []
    private var workerCodes: [Int32] = []
    private var labelCodes: [Int32] = []

    /// - Parameter storesSingleVotes: Whether to store tasks with one vote, which no coefficient compares.
    init(storesSingleVotes: Bool) {
        minVotes = storesSingleVotes ? 1 : 2
    }

    /// The distinct answers, indexed by code.
    var keys: [String] { (0..<answers.count).map { answers.string($0) } }

    var coded: CodedVotes { CodedVotes(items: taskCodes, workers: workerCodes, labels: labelCodes) }

    /// - Parameter votes: All votes on one task.
    mutating func add(_ votes: ArraySlice<VersionVote>) {
        for vote in votes {
            countOnce(vote)
            let worker = workerCode(of: vote.author)
            guard votes.count >= minVotes else { continue }
            taskCodes.append(taskCount)
            workerCodes.append(worker)
            labelCodes.append(labelCode(of: vote.key))
        }
        if votes.count >= minVotes { taskCount += 1 }
    }

    private mutating func countOnce(_ vote: VersionVote) {
        if vote.task != latestTask { counted.removeAll(keepingCapacity: true) }
        latestTask = vote.task
        guard !counted.contains(vote.annotation) else { return }
        counted.append(vote.annotation)
        count += 1
        if vote.isBlind { blind += 1 }
    }

    private mutating func workerCode(of author: UserID) -> Int32 {
        if let existing = workers[author] { return existing }
        workers[author] = Int32(workers.count)
        return Int32(workers.count - 1)
    }

    private mutating func labelCode(of key: String) -> Int32 {
        if let code = firstAnswers.firstIndex(of: key) { return Int32(code) }
        var hash = Int32(truncatingIfNeeded: key.hashValue)
        while let code = codes[hash] {
            if answers.string(Int(code)) == key { return code }
            hash &+= 1
        }
        let code = Int32(answers.count)
        codes[hash] = code
        answers.append(key.utf8)
        if code < 4 { firstAnswers.append(key) }
        return code
    }
}
