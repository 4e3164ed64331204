/// The steps by which an engine advances a distributed computation. `Job` describes what a computation is.
package struct Rounds<Output> {
    private let computation: (Job) throws -> Output

    package init(_ computation: @escaping (Job) throws -> Output) { self.computation = computation }

    /// Returns the plan of the first round.
    ///
    /// - Parameter buckets: The number of reduce tasks, or nil to let the computation choose.
    package func start(options: some Encodable, parts: Int, buckets: Int?) throws -> Plan {
        for (count, name) in [(parts, "parts"), (buckets ?? 1, "buckets")] where !(1...Plan.maxTasks ~= count) {
            throw MapReduceError(.usage, "a job cannot have \(count) \(name); use 1 to \(Plan.maxTasks)")
        }
        return try scheduled(Plan(options: options, partCount: parts, buckets: buckets))
    }

    /// Returns the first plan of a job that follows one that is done. To an engine, the two are one job: the rounds are
    /// numbered through, and the records can share a folder.
    package func start(options: some Encodable, parts: Int, following earlier: Plan) throws -> Plan {
        try scheduled(Plan(options: options, partCount: parts, buckets: earlier.requestedBuckets, following: earlier))
    }

    /// Runs one task of the plan's round.
    ///
    /// - Parameters:
    ///   - records: The files and folders with the records that a reduce task reads.
    ///   - write: Receives the task's records, a few bytes at a time.
    package func runTask(
        _ number: Int, of plan: Plan, records: [String], write: ([UInt8]) throws -> Void
    ) throws {
        try plan.requireRound()
        guard 0..<plan.taskCount ~= number else {
            throw MapReduceError(.usage, "round \(plan.round) has no task \(number); use 0 to \(plan.taskCount - 1)")
        }
        let job = Job(plan: plan, task: Job.Task(number: number, inbox: try Inbox(records, plan: plan, bucket: number)))
        var summary = RoundSummary(tasks: [number])
        // Each operation is released after it has run, and with it the data that only it needed.
        var remaining = Array(try operations(of: job).reversed())
        while let operation = remaining.popLast() {
            defer { job.task?.inbox.keepOnly(inputsOf: remaining) }
            switch operation.work {
            case .summary(let encode, _): summary.values[operation.name] = try encode()
            case .records(let produce):
                var counts = [Int](repeating: 0, count: job.bucketCount)
                try produce { bucket, content in
                    counts[bucket] += 1
                    try Record(plan, channel: operation.name, task: number, bucket: bucket).write(content, to: write)
                }
                summary.recordCounts[operation.name] = counts
            }
        }
        try summary.write(plan, to: write)
    }

    /// Merges the summaries of some tasks into one record.
    package func mergePartially(_ records: [String], of plan: Plan, write: ([UInt8]) throws -> Void) throws {
        try merged(records, of: plan).write(plan, to: write)
    }

    /// Merges the summaries of all tasks, and returns the plan of the next round.
    package func merge(_ records: [String], of plan: Plan) throws -> Plan {
        let summary = try merged(records, of: plan)
        let tasks = Set(summary.tasks)
        if let missing = (0..<plan.taskCount).first(where: { !tasks.contains($0) }) {
            throw MapReduceError(
                .missingRecords,
                "\(plan.taskCount - tasks.count) of \(plan.taskCount) tasks of round \(plan.round) have no summary, "
                    + "first task \(missing); run them and merge again")
        }
        var next = plan
        next.round += 1
        next.results.merge(summary.values) { $1 }
        next.recordCounts.merge(summary.recordCounts) { $1 }
        next.updateSeconds()
        return try scheduled(next)
    }

    /// The result of a job that is done.
    package func output(of plan: Plan) throws -> Output {
        guard plan.step == nil else {
            throw MapReduceError(.usage, "the job is not done; run the tasks of round \(plan.round) and merge them")
        }
        return try computation(Job(plan: plan, task: nil))
    }

    /// Returns a small plan from which `output(of:)` gives the same result as from the last plan of a job.
    ///
    /// - Parameter use: Does with the output whatever will be done with it later.
    package func condensed(_ plan: Plan, use: (Output) -> Void) throws -> Plan {
        let job = Job(plan: plan, task: nil)
        use(try computation(job))
        return plan.keeping(results: job.usedNames)
    }

    private func merged(_ records: [String], of plan: Plan) throws -> RoundSummary {
        try plan.requireRound()
        var mergers: [String: any Merger] = [:]
        for operation in try operations(of: Job(plan: plan, task: nil)) {
            if case .summary(_, let makeMerger) = operation.work { mergers[operation.name] = makeMerger() }
        }
        return try RoundSummary(merging: records, of: plan, with: mergers)
    }

    /// Fills in what the plan's round does.
    private func scheduled(_ plan: Plan) throws -> Plan {
        var plan = plan
        let first = Job(plan: plan, task: nil)
        _ = try operations(of: first)
        plan.results.merge(first.remembered) { $1 }
        // The tasks skip what has just been remembered, so the schedule comes from a run that skips it too.
        let job = Job(plan: plan, task: nil)
        let operations = try operations(of: job)
        plan.step = operations.first?.step
        plan.taskCount = plan.step.map { $0 == .map ? plan.partCount : job.bucketCount } ?? 0
        plan.channels = Set(operations.flatMap(\.inputs).map(\.name)).sorted()
        return plan
    }

    /// Runs the computation as far as it gets, and returns the operations of the round. There are none if it finishes.
    private func operations(of job: Job) throws -> [Operation] {
        do {
            _ = try computation(job)
            return []
        } catch is Pending {
            return Operation.next(for: job.takeRequests()) { job.plan?.recordCounts[$0] != nil }
        }
    }
}

extension Plan {
    fileprivate func requireRound() throws {
        guard step != nil else { throw MapReduceError(.usage, "the job is done; run 'quorum mapreduce report'") }
    }
}
