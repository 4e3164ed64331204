package import DatasetReader
package import MapReduce

/// The measurement of a collection: a `MeasureJob` for each subset, one after another in the same series of rounds.
///
/// The subsets are not compared with each other, which the report says.
package struct CollectionJob: Codable {
    private let outline: CollectionOutline
    /// The names or globs that chose the subsets; empty if all are read.
    private let selection: [String]
    private let settings: JobSettings
    private var jobs: [MeasureJob]
    /// The last plan of each subset before the current one.
    private var finished: [Plan] = []

    /// - Parameters:
    ///   - jobs: One for each subset.
    ///   - settings: The settings that no subset overrides.
    package init(_ collection: DatasetCollection, jobs: [MeasureJob], selection: [String], settings: MeasureSettings) {
        (outline, self.selection, self.settings) = (CollectionOutline(collection), selection, JobSettings(settings))
        self.jobs = jobs
        for index in jobs.indices { self.jobs[index].layout.isOneOfSeveral = true }
    }

    /// Returns the file with the plan of the first round.
    package func start(buckets: Int?) throws -> [UInt8] {
        let job = try currentJob()
        let plan = try job.rounds().start(options: job, parts: max(1, job.layout.partCount), buckets: buckets)
        return try Self.file(continuing: plan, of: job, in: job.collection!)
    }

    /// Returns the file with a plan or, if its subset is done, with the first plan of the next subset that needs one.
    static func file(continuing plan: Plan, of job: MeasureJob, in collection: Encoded<CollectionJob>) throws -> [UInt8]
    {
        var (plan, job) = (plan, job)
        if plan.step == nil {
            var whole = try collection.decoded()
            while plan.step == nil, whole.finished.count + 1 < whole.jobs.count {
                whole.finished.append(try job.rounds().condensed(plan) { _ = try? $0(0) })
                job = try whole.currentJob()
                plan = try job.rounds().start(options: job, parts: job.layout.partCount, following: plan)
            }
        }
        return try plan.encoded(labels: plan.step == nil ? [:] : ["subset": job.layout.subset])
    }

    /// The report of a job that is done.
    package func report(_ plan: Plan) throws -> CollectionReport {
        let plans = finished + [plan]
        return try report(seconds: plans.reduce(0) { $0 + $1.seconds }) { try jobs[$0].outcome(plans[$0]) }
    }

    /// The number of files that `report(on:threads:)` takes; nil if a split has several parts.
    package var directInputCount: Int? {
        let counts = jobs.compactMap(\.directInputCount)
        return counts.count == jobs.count ? counts.reduce(0, +) : nil
    }

    /// Makes the report in this process, without rounds.
    ///
    /// - Parameter inputs: The parts of the first subset, then those of the second, and so on.
    package func report(on inputs: [String], threads: Int) throws -> CollectionReport {
        var rest = inputs[...]
        return try report(seconds: nil) { index in
            let own = rest.prefix(jobs[index].layout.partCount)
            rest = rest.dropFirst(own.count)
            return try jobs[index].outcome(on: Array(own), threads: threads)
        }
    }

    private func currentJob() throws -> MeasureJob {
        var job = jobs[finished.count]
        job.collection = try Encoded(self)
        return job
    }

    private func report(seconds: Double?, outcome: (_ subset: Int) throws -> MeasureJob.Outcome) throws
        -> CollectionReport
    {
        var survey = CollectionSurvey(DatasetCollection(outline))
        for index in jobs.indices {
            do {
                let outcome = try outcome(index)
                survey.add(outcome.report, roles: outcome.roles, subset: index)
            } catch let error as DatasetError {
                survey.add(error, subset: index)
            }
        }
        var report = try survey.report(
            settings: settings.restored(threads: 1), isWhole: selection.isEmpty, seconds: seconds)
        report.selection = selection
        return report
    }
}
