package import DatasetReader
package import MapReduce
internal import TableIO
internal import TableScans

/// A measurement or a cleaning of one dataset that runs as rounds of tasks. It holds what every task must know, and is
/// stored in the plan.
package struct MeasureJob: Codable {
    /// The report of a job, and the roles that it gave the columns.
    package struct Outcome {
        var report: Report
        let roles: ColumnRoles
    }

    var layout: PartLayout
    private let roles: ColumnRoles
    private let separator: UInt8?
    private let hasHeader: Bool?
    private let encoding: String?
    private let sheet: String?
    private let exactLabels: Bool
    private let settings: JobSettings
    /// The gate and the earlier report that the settings file names, for the command that writes the report.
    package var failOn: String?
    package var compare: String?
    /// Nil if the job measures.
    private let cleaning: CleanOptions?
    /// The other subsets, if the dataset is one of a collection.
    var collection: Encoded<CollectionJob>?

    /// - Parameter cleaning: If not nil, the job cleans instead of measuring.
    package init(
        _ layout: PartLayout, roles: ColumnRoles, options: ReadingOptions, settings: MeasureSettings,
        cleaning: CleanOptions? = nil
    ) {
        self.cleaning = cleaning
        self.layout = layout
        self.roles = roles
        separator = options.tables.separator
        hasHeader = options.tables.hasHeader
        encoding = options.tables.encoding
        sheet = options.tables.sheet
        exactLabels = options.exactLabels
        self.settings = JobSettings(settings)
    }

    package init(_ plan: Plan) throws { self = try plan.options(as: MeasureJob.self) }

    /// Returns the file with the plan of the first round.
    package func start(buckets: Int?) throws -> [UInt8] {
        try layout.checkFiles()
        return try rounds().start(options: self, parts: layout.partCount, buckets: buckets).encoded()
    }

    /// Merges the summaries of a round, and returns the file with the next plan.
    package func merge(_ records: [String], of plan: Plan) throws -> [UInt8] {
        let next = try rounds().merge(records, of: plan)
        guard let collection else { return try next.encoded() }
        return try CollectionJob.file(continuing: next, of: self, in: collection)
    }

    /// The whole job, if this is one subset of it.
    package func collectionJob() throws -> CollectionJob? { try collection?.decoded() }

    /// The report of a job that is done. It has no checks if the job cleans.
    package func report(_ plan: Plan) throws -> Report { try outcome(plan).report }

    /// The number of files that `report(on:threads:)` takes; nil if the job cleans, or a split has several parts.
    package var directInputCount: Int? { cleaning == nil && layout.isOnePartPerTable ? layout.partCount : nil }

    /// Makes the job's report in this process, without rounds.
    package func report(on inputs: [String], threads: Int) throws -> Report {
        try outcome(on: inputs, threads: threads).report
    }

    func outcome(_ plan: Plan) throws -> Outcome {
        var outcome = try rounds().output(of: plan)(plan.seconds)
        outcome.report.subset = layout.subset
        return outcome
    }

    func outcome(on inputs: [String], threads: Int) throws -> Outcome {
        let dataset = try Dataset(layout, inputs: inputs, roles: roles, options: options, threads: threads)
        var report = Measures.run(dataset, settings: settings.restored(threads: threads))
        report.subset = layout.subset
        return Outcome(report: report, roles: dataset.roles)
    }

    /// The measurement, whose output makes the report when it is given the running time. For a subset that cannot be
    /// read, it is the output that throws, so that the job can go on with the next subset.
    ///
    /// - Parameter input: The file with the part of a map task, if the plan does not list it.
    package func rounds(input: String? = nil, threads: Int = 1) -> Rounds<(_ seconds: Double) throws -> Outcome> {
        Rounds { job in
            do {
                let dataset = try PartitionedDataset(
                    layout, input: input, roles: roles, options: options, threads: threads, job: job)
                let report = try measure(PartitionedData(dataset, settings: settings.restored(threads: threads)))
                return { Outcome(report: report($0), roles: dataset.outline.roles) }
            } catch let error as DatasetError where layout.isOneOfSeveral {
                return { _ in throw error }
            }
        }
    }

    private func measure(_ data: PartitionedData) throws -> (_ seconds: Double) -> Report {
        try data.startEarly { try ReadingReport(data) }
        if let cleaning {
            try data.locatingRecordings().writeChanges(
                cleaning, keeping: AcceptedFindings(in: data), listingAllRows: layout.isOneTable)
            let reading = try ReadingReport(data)
            return { Report(of: data, [], reading: reading, snapshot: nil, seconds: $0) }
        }
        try data.startEarly { try AssembledExample(data) }
        let (outcomes, snapshot) = try together {
            try Measures.outcomes(of: Measures.checks(for: data), inJob: data)
        } _: {
            data.settings.takesSnapshot ? try DataSnapshot(data) : nil
        }
        let reading = try ReadingReport(data)
        // The example shares a pass with the checks. It is worth one of its own only if the reading may be doubtful.
        let example = data.outline.account.proposal == nil ? try? AssembledExample(data) : try AssembledExample(data)
        return {
            var report = Report(
                of: data, Measures.results(of: outcomes), reading: reading, snapshot: snapshot, seconds: $0)
            report.example = example
            return report
        }
    }

    private var options: ReadingOptions {
        var options = ReadingOptions(
            tables: TableOptions(separator: separator, hasHeader: hasHeader, encoding: encoding, sheet: sheet),
            exactLabels: exactLabels)
        options.declaredColumns = settings.declared?.rules.declaredColumns ?? [:]
        return options
    }
}

extension Measures {
    /// Runs checks side by side in a distributed job. Later rounds take a finished check's outcome from the plan.
    static func outcomes(of checks: [any Check], inJob data: PartitionedData) throws -> [(
        check: any Check, outcome: CheckOutcome
    )] {
        try checks.mapTogether { check in
            (check: check, outcome: try data.parts.job.remember("finding.\(check.id)") { try check.outcome(on: data) })
        }
    }
}
