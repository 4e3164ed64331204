import LabelStore
import QuorumCore
import ServiceRecords

/// A reference model of dispatch: a list of answers and the state of each annotator's assignment for every task.
struct DispatchModel {
    enum AssignmentStatus {
        case live(until: Timestamp, assignment: AssignmentID)
        case answered(String)
        case skipped
        case expired
    }

    struct Task {
        let id: TaskID
        /// Oldest first.
        var answers: [String] = []
        var people: [UserID: AssignmentStatus] = [:]

        var isStarted: Bool { !people.isEmpty }

        var leases: Int {
            people.values.count { if case .live = $0 { true } else { false } }
        }
    }

    let agree: Int
    let maxAnswers: Int
    /// In dispatch order.
    var tasks: [Task]

    func index(of task: TaskID) -> Int { tasks.firstIndex { $0.id == task }! }

    /// The state that follows from a task's answers, and how many more matching answers would settle it.
    func verdict(_ task: Task) -> (state: TaskState, needed: Int) {
        var best = 0
        for count in 1...max(task.answers.count, 1) where count <= task.answers.count {
            let received = task.answers.prefix(count)
            best = received.map { answer in received.count { $0 == answer } }.max() ?? 0
            if best >= agree { return (.settled, 0) }
            if best + maxAnswers - count < agree { return (.contested, 0) }
        }
        return (.open, agree - best)
    }

    func hasFreeSlot(_ task: Task) -> Bool {
        let verdict = verdict(task)
        return verdict.state == .open && task.leases < verdict.needed
    }

    /// Whether a task may be assigned to an annotator who does not hold it.
    func canAssign(_ person: UserID, _ task: Task) -> Bool {
        guard hasFreeSlot(task) else { return false }
        switch task.people[person] {
        case nil, .expired: return true
        case .live, .answered, .skipped: return false
        }
    }

    /// Whether an answer or heartbeat is accepted from an annotator who was assigned the task.
    func acceptsRequest(from person: UserID, _ task: Task) -> Bool {
        switch task.people[person] {
        case .live: return true
        case .answered, nil: return false
        case .skipped, .expired:
            switch verdict(task).state {
            case .open: return hasFreeSlot(task)
            case .contested: return task.answers.count + task.leases < maxAnswers
            case .settled, .discarded: return false
            }
        }
    }

    func held(by person: UserID) -> [TaskID] {
        tasks.filter { if case .live = $0.people[person] { true } else { false } }.map(\.id)
    }

    /// Leases end when they expire, or when their holder asks for work after the task was decided.
    mutating func expire(at now: Timestamp, asking person: UserID) {
        for index in tasks.indices {
            for (holder, status) in tasks[index].people {
                guard case .live(let until, _) = status else { continue }
                let isDecided = holder == person && verdict(tasks[index]).state != .open
                if until <= now || isDecided { tasks[index].people[holder] = .expired }
            }
        }
    }

    mutating func extend(_ person: UserID, until: Timestamp) {
        for index in tasks.indices {
            if case .live(_, let assignment) = tasks[index].people[person] {
                tasks[index].people[person] = .live(until: until, assignment: assignment)
            }
        }
    }
}
