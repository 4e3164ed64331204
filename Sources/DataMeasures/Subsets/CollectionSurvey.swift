package import DatasetReader
internal import QuorumCore

/// Gathers the reports of a collection's subsets, which are read one at a time, and then compares the subsets.
package struct CollectionSurvey {
    private let collection: DatasetCollection
    private let start = ContinuousClock.now
    private var reports: [Report] = []
    private var unreadable: [CollectionReport.Unreadable] = []
    private var sharedInputs = SharedInputs()
    /// Only subsets that train one model are kept in memory.
    private var kept: [(layout: DataLayout, dataset: Dataset)] = []
    /// The columns of `input` that no subset so far has had.
    private var absentInput: Set<String>?

    package init(_ collection: DatasetCollection) { self.collection = collection }

    package mutating func add(_ report: Report, of dataset: Dataset, subset index: Int) {
        let layout = collection.subsets[index]
        append(report, roles: dataset.roles, subset: index)
        guard !report.checks.isEmpty else { return }
        sharedInputs.add(dataset, layout: layout)
        if collection.description.isTogether { kept.append((layout, dataset)) }
    }

    /// Adds a subset whose rows are not on this machine. It is compared with no other.
    mutating func add(_ report: Report, roles: ColumnRoles, subset index: Int) {
        append(report, roles: roles, subset: index)
        sharedInputs.skip(collection.subsets[index].subset)
    }

    private mutating func append(_ report: Report, roles: ColumnRoles, subset index: Int) {
        var report = report
        report.subset = collection.subsets[index].subset
        reports.append(report)
        absentInput = absentInput?.intersection(roles.absentInput) ?? Set(roles.absentInput)
    }

    package mutating func add(_ error: DatasetError, subset index: Int) {
        unreadable.append(.init(subset: collection.subsets[index].subset, error: error))
    }

    /// - Parameters:
    ///   - settings: The settings that no subset overrides.
    ///   - isWhole: Whether all subsets were chosen.
    ///   - seconds: The running time, if other processes have done the work.
    /// - Throws: If no subset could be read, or none has a column that the user has named.
    package func report(settings: MeasureSettings, isWhole: Bool, seconds: Double? = nil) throws(DatasetError)
        -> CollectionReport
    {
        guard !reports.isEmpty else { throw unreadable[0].error }
        if isWhole, unreadable.isEmpty, let name = absentInput?.min() {
            throw DatasetError(
                "unknown_column", collection.description.paths.joined(separator: ", "),
                "there is no column '\(name)' in any subset; correct the name, or remove it")
        }
        var ofUnited = settings
        ofUnited.promotesChecks = settings.promotesChecks && settings.checks != nil
        ofUnited.checks = UnitedSubsets.checkIDs.intersection(settings.checks ?? UnitedSubsets.checkIDs)
        (ofUnited.takesSnapshot, ofUnited.triesRepair, ofUnited.embeddings, ofUnited.heard) = (false, false, nil, nil)
        let united = try UnitedSubsets.all(of: ofUnited.checks == [] ? [] : kept, threads: settings.threads).map {
            united in
            var report = Measures.run(united.dataset, settings: ofUnited)
            report.subset = united.variant
            report.ranAllChecks = settings.checks == nil
            return report
        }
        let elapsed = (ContinuousClock.now - start).components
        return CollectionReport(
            collection, subsets: reports, unreadable: unreadable, united: united, sharedInputs: sharedInputs,
            settings: settings, seconds: seconds ?? Double(elapsed.seconds) + Double(elapsed.attoseconds) * 1e-18)
    }
}
