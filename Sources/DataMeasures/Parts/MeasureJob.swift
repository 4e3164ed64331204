package import DatasetReader
package import MapReduce
internal import TableIO
internal import TableScans

/// A measurement or a cleaning that runs as rounds of tasks. It holds what every task must know, and is stored in the
/// plan.
package struct MeasureJob: Codable {
    private let layout: PartLayout
    private let roles: ColumnRoles
    private let separator: UInt8?
    private let hasHeader: Bool?
    private let encoding: String?
    private let sheet: String?
    private let exactLabels: Bool
    private let checks: Set<String>?
    private let exampleLimit: Int
    private let thresholds: [String: Double]
    private let identityTerms: [String]?
    private let lexicon: [String: [String]]
    private let declared: Declarations?
    private let takesSnapshot: Bool
    private let isThorough: Bool
    /// The gate and the earlier report that the settings file names, for the command that writes the report.
    package var failOn: String?
    package var compare: String?
    /// Nil if the job measures.
    private let cleaning: CleanOptions?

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
        checks = settings.checks
        exampleLimit = settings.exampleLimit
        thresholds = settings.thresholds
        identityTerms = settings.identityTerms
        lexicon = settings.lexicon
        declared = settings.declared
        takesSnapshot = settings.takesSnapshot
        isThorough = settings.isThorough
    }

    package init(_ plan: Plan) throws { self = try plan.options(as: MeasureJob.self) }

    /// Returns the plan of the first round.
    package func start(buckets: Int?) throws -> Plan {
        try rounds().start(options: self, parts: layout.partCount, buckets: buckets)
    }

    /// The report of a job that is done. It has no checks if the job cleans.
    package func report(_ plan: Plan) throws -> Report {
        var report = try rounds().output(of: plan)(plan.seconds)
        report.subset = layout.subset
        return report
    }

    /// The number of files that `report(on:threads:)` takes; nil if the job cleans, or a split has several parts.
    package var directInputCount: Int? { cleaning == nil && layout.isOnePartPerTable ? layout.partCount : nil }

    /// Makes the job's report in this process, without rounds.
    package func report(on inputs: [String], threads: Int) throws -> Report {
        let dataset = try Dataset(layout, inputs: inputs, roles: roles, options: options, threads: threads)
        var report = Measures.run(dataset, settings: settings(threads: threads))
        report.subset = layout.subset
        return report
    }

    /// The measurement, whose output makes the report when it is given the running time.
    ///
    /// - Parameter input: The file with the part of a map task, if the plan does not list it.
    package func rounds(input: String? = nil, threads: Int = 1) -> Rounds<(_ seconds: Double) -> Report> {
        Rounds { [settings = settings(threads: threads)] job in
            let dataset = try PartitionedDataset(
                layout, input: input, roles: roles, options: options, threads: threads, job: job)
            let data = PartitionedData(dataset, settings: settings)
            try data.startEarly { try ReadingReport(data) }
            if let cleaning {
                try data.locatingRecordings().writeChanges(
                    cleaning, keeping: AcceptedFindings(in: data), listingAllRows: layout.isOneTable)
                let reading = try ReadingReport(data)
                return { Report(of: data, [], reading: reading, snapshot: nil, seconds: $0) }
            }
            let (outcomes, snapshot) = try together {
                try Measures.outcomes(of: Measures.checks(for: data), inJob: data)
            } _: {
                takesSnapshot ? try DataSnapshot(data) : nil
            }
            let reading = try ReadingReport(data)
            return {
                Report(of: data, Measures.results(of: outcomes), reading: reading, snapshot: snapshot, seconds: $0)
            }
        }
    }

    private var options: ReadingOptions {
        var options = ReadingOptions(
            tables: TableOptions(separator: separator, hasHeader: hasHeader, encoding: encoding, sheet: sheet),
            exactLabels: exactLabels)
        options.declaredColumns = declared?.rules.declaredColumns ?? [:]
        return options
    }

    private func settings(threads: Int) -> MeasureSettings {
        var settings = MeasureSettings(
            checks: checks, threads: threads, exampleLimit: exampleLimit, thresholds: thresholds,
            identityTerms: identityTerms, lexicon: lexicon)
        settings.declared = declared
        settings.takesSnapshot = takesSnapshot
        settings.isThorough = isThorough
        settings.runsInMemoryChecks = false
        return settings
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
