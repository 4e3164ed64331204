internal import DatasetReader
internal import QuorumCore

/// The reports of several subsets, each of which was measured by itself.
package struct CollectionReport: GatedReport {
    struct Unreadable {
        let subset: String
        let error: DatasetError
    }

    /// In the order of their names.
    package private(set) var subsets: [Report]
    let unreadable: [Unreadable]
    /// The checks of the files that belong to no subset, and the subsets that are new or lost.
    private(set) var whole: Report
    /// The leakage checks on the subsets that train one model, for each variant.
    private(set) var united: [Report]
    let across: SubsetOverlap
    /// The paths of the description.
    let patterns: [String]
    let seconds: Double
    package private(set) var gateFailures: [Gate.Failure]?
    /// The command that writes the subsets without their duplicates and leaks, if there is one.
    package var repairCommand: String?
    /// The start of the command that measures the same data, to which `--subset` can be added.
    package var measureCommand: String?
    /// The names or globs that chose the subsets; empty if all were read.
    package var selection: [String] = []

    init(
        _ collection: DatasetCollection, subsets: [Report], unreadable: [Unreadable], united: [Report],
        sharedInputs: SharedInputs, settings: MeasureSettings, seconds: Double
    ) {
        (self.subsets, self.unreadable, self.united, self.seconds) = (subsets, unreadable, united, seconds)
        patterns = collection.description.paths
        across = SubsetOverlap(sharedInputs, isTogether: collection.description.isTogether, wasUnited: !united.isEmpty)
        let account = collection.account
        let aboutRoles =
            account.proposal == nil ? [] : ExampleColumns.questions(among: subsets.compactMap(\.exampleColumns))
        let questions = account.questions + account.questionsAboutUnread + aboutRoles
        let results = ReadingCheck.allCases.compactMap { $0.result(for: account, questions: questions) }.accepting(
            settings.acceptances)
        whole = Report(
            inputs: [], notes: collection.notes, settings: .object([]), checks: settings.checks == [] ? [] : results,
            seconds: 0, reading: ReadingReport(account), remarks: collection.notes)
        whole.declared = settings.declared
        whole.acceptances = settings.acceptances
        let own = ReadingCheck.open(questions, of: account, results: results)
        let asked = subsets.first { $0.doubtful != nil } ?? subsets[0]
        whole.doubtful = DoubtfulReading(
            account.proposal, questions: own + subsets.flatMap { $0.doubtful?.questions ?? [] }.distinct,
            columns: asked.exampleColumns, hasChecks: settings.checks != [])
        whole.doubtful?.wasAllRead = unreadable.isEmpty
        whole.example = asked.example
    }

    /// Every report that has checks or changes.
    var allReports: [Report] { [whole] + united + subsets }

    var doubtful: DoubtfulReading? { whole.doubtful }

    /// The worst verdict of any subset, or of the whole.
    package var verdict: Verdict { unreadable.isEmpty ? allReports.map(\.verdict).max()! : .fail }

    package var isComplete: Bool { unreadable.isEmpty && allReports.allSatisfy(\.isComplete) }

    package var checkIDs: Set<String> { Set(allReports.flatMap(\.checks).map(\.id)) }

    package func requireComplete() throws {
        if let first = unreadable.first {
            let others: Message = unreadable.count > 1 ? " (unreadable subsets: \(unreadable.count))" : ""
            throw DatasetError(first.error.code, first.error.path, "\(first.error.reason)\(others)")
        }
        for report in allReports { try report.requireComplete() }
    }

    /// The reports that a baseline records, under its names for them.
    private var recordedReports: [Report] { subsets + united.map(\.underUnitedName) }

    package func baseline() -> [UInt8] {
        Report.baseline(ofSubsets: recordedReports.map { ($0.subset, EarlierReport($0).recorded) })
    }

    package func outcome(ofUpdating file: EarlierFile) throws -> BaselineUpdate.Outcome {
        let content = isComplete ? try Report.updatedBaseline(file, with: recordedReports) { !isSelected($0) } : nil
        return .init(of: allReports, isComplete: isComplete, content: content)
    }

    private func isSelected(_ name: String) -> Bool {
        selection.isEmpty || selection.contains { SubsetPattern.matches($0, name) }
    }

    /// A subset that the earlier report lacks has only new findings.
    package mutating func compare(with earlier: EarlierFile, update: BaselineUpdate?) throws {
        let path = earlier.path
        func comparison(of report: Report) throws -> ReportComparison {
            let isKnown = earlier.subsets[report.subset] != nil
            return ReportComparison(
                report, since: isKnown ? try earlier.report(ofSubset: report.subset) : .absent, path: path,
                update: update)
        }
        for index in subsets.indices { subsets[index].comparison = try comparison(of: subsets[index]) }
        for index in united.indices { united[index].comparison = try comparison(of: united[index].underUnitedName) }
        let names = Set(subsets.map(\.subset) + unreadable.map(\.subset))
        let lost = earlier.subsets.keys.filter { name in
            !names.contains(name) && !name.hasPrefix(Report.unitedPrefix) && isSelected(name)
        }
        let added = names.filter { earlier.subsets[$0] == nil }
        let absent = lost.sorted().map { name in
            Finding(
                verdict: .fail, splits: [name], kind: "absent", size: .whole,
                statement: name.isEmpty ? "the dataset without subsets is gone" : "the subset '\(name)' is gone")
        }
        let new = added.sorted().map { name in
            Finding(
                verdict: .warn, splits: [name], kind: "added", size: .whole,
                statement: name.isEmpty ? "the dataset without subsets is new" : "the subset '\(name)' is new")
        }
        let result = DataChange.rows.result(
            of: absent + new, overview: "the subsets are as before")
        let change = [result].accepting(whole.acceptances).acceptingAll(for: update?.reason)
        whole.comparison = ReportComparison(path: path, changes: change)
    }

    /// A gate that requires a check to run requires that of every subset.
    package mutating func apply(_ gate: Gate) {
        func applyToChecksThatRan(in report: inout Report) {
            report.apply(gate)
            report.gateFailures = report.gateFailures!.filter { $0.couldRun || report[check: $0.id]?.error != nil }
        }
        for index in subsets.indices { subsets[index].apply(gate) }
        for index in united.indices { applyToChecksThatRan(in: &united[index]) }
        applyToChecksThatRan(in: &whole)
        let ofSubsets = subsets.flatMap { report in
            report.gateFailures!.map {
                Gate.Failure(
                    id: $0.id, couldRun: $0.couldRun, reason: "\(report.subset): \($0.reason)",
                    isObservation: $0.isObservation)
            }
        }
        gateFailures =
            ([whole] + united).flatMap { $0.gateFailures! } + ofSubsets
            + unreadable.map {
                Gate.Failure(id: ReadingCheck.files.id, couldRun: false, reason: "\($0.subset): \($0.error)")
            }
    }

    /// What the repair must do beyond plain cleaning. Cleaning a collection always keeps the held-out splits.
    package var repairOptions: RepairOptions {
        let all = (subsets + united).map(\.repairOptions)
        return RepairOptions(
            keptSplits: [], droppedChecks: all.flatMap(\.droppedChecks).distinct,
            joinsSimilar: all.contains(where: \.joinsSimilar))
    }
}

extension Report {
    /// No subset's name starts like this.
    fileprivate static let unitedPrefix = "/together/"

    /// The report of united subsets, under the name that a baseline gives it.
    fileprivate var underUnitedName: Report {
        var report = self
        report.subset = Self.unitedPrefix + subset
        return report
    }
}
