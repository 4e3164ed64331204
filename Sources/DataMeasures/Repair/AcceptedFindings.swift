package import DatasetReader
internal import MapReduce

/// The findings that the user has accepted with a reason, and whose rows cleaning therefore leaves alone.
///
/// An acceptance can expire, or limit the size of its finding, so only running the checks tells whether it holds.
package struct AcceptedFindings {
    private struct Entry {
        let check: String
        let traits: Set<CheckTrait>
        let splits: Set<String>
        let column: String?
        let kind: String?
        var isAccepted: Bool
    }

    /// The checks whose findings cleaning removes without being asked to.
    private static let cleanedChecks: Set = [
        ExactDuplicates().id, ExactOverlap().id, NearOverlap().id, PartOverlap().id, GroupLeakage().id,
        TimeLeakage().id, ReferenceOverlap().id,
    ]

    /// The findings that raise an alarm, or would without their acceptance.
    private var entries: [Entry] = []

    /// - Parameter results: Results to which the acceptances have been applied.
    init(_ results: [CheckResult]) {
        self.init(all: results.filter { Self.concernsCleaning($0.id, traits: $0.traits) })
    }

    /// The findings of all checks, and not only those about duplicates and leaks.
    package init(of report: Report) { self.init(all: report.checks) }

    /// Runs all checks, unless `settings` accepts nothing.
    package init(ofAllChecksIn input: Dataset, settings: MeasureSettings) {
        var settings = settings
        settings.checks = nil
        settings.takesSnapshot = false
        settings.triesRepair = false
        self.init(all: settings.acceptances.isEmpty ? [] : Measures.run(input, settings: settings).checks)
    }

    private init(all results: [CheckResult]) {
        for check in results {
            entries += check.findings.filter { $0.verdict > .pass }.map {
                Entry(
                    check: check.id, traits: check.traits, splits: Set($0.splits), column: $0.column, kind: $0.kind,
                    isAccepted: $0.isAccepted)
            }
        }
    }

    /// Runs the checks that the acceptances in `settings` are about, if any of them concern cleaning.
    package init(in input: Dataset, settings: MeasureSettings) {
        var settings = settings
        settings.checks = Set(Self.checks(for: settings).map(\.id))
        settings.takesSnapshot = false
        settings.triesRepair = false
        self.init(settings.checks == [] ? [] : Measures.run(input, settings: settings).checks)
    }

    /// Runs the same checks in a distributed job.
    init(in data: PartitionedData) throws {
        let outcomes = try Measures.outcomes(of: Self.checks(for: data.settings), inJob: data)
        self.init(
            Measures.results(of: outcomes).accepting(data.settings.acceptances, in: data, copiedRows: CopiedRows()))
    }

    /// Returns the same findings, of which those of the named checks are no longer accepted.
    func revoking(_ checks: Set<String>) -> AcceptedFindings {
        var revoked = self
        for index in entries.indices where checks.contains(entries[index].check) {
            revoked.entries[index].isAccepted = false
        }
        return revoked
    }

    /// Whether the exact duplicates within a split are accepted.
    func keepsDuplicates(in split: String) -> Bool {
        spares(ExactDuplicates().id, column: nil, [split]) { $0.traits.contains(.findsDuplicates) }
    }

    /// Whether two splits may go on sharing what a check looks for.
    ///
    /// The rows of an accepted leak are often related in further ways. Those ways must not separate the rows either,
    /// unless their own check has an open finding.
    func keepsOverlap(foundBy check: String, column: String? = nil, between splits: Set<String>) -> Bool {
        spares(check, column: column, splits) { $0.traits.contains(.findsCopies) || $0.check == GroupLeakage().id }
    }

    /// Whether a check's own finding about these splits is accepted.
    func accepts(_ check: String, between splits: Set<String>) -> Bool {
        spares(check, column: nil, splits) { $0.check == check }
    }

    /// Whether a row that a check flags belongs only to accepted findings.
    func keeps(_ reason: FlaggedRow.Reason, in split: String, flaggedBy check: String) -> Bool {
        let splits = Set([split, reason.otherSplit ?? split])
        return isAccepted(check, splits: splits, column: reason.column, kind: reason.kind)
    }

    /// Whether the labels that a check doubts are accepted as they are.
    package func keepsLabels(doubtedBy check: String) -> Bool { isAccepted(check, splits: [], column: nil, kind: nil) }

    /// Whether a column may go on spelling a value in several ways.
    package func keepsSpellings(of column: String) -> Bool {
        isAccepted(InconsistentValues().id, splits: [], column: column, kind: "variant")
    }

    /// A finding without splits, a column or a kind is about all of them.
    private func isAccepted(_ check: String, splits: Set<String>, column: String?, kind: String?) -> Bool {
        let about = entries.filter { (entry: Entry) -> Bool in
            guard entry.check == check, entry.splits.isEmpty || splits.isSubset(of: entry.splits) else { return false }
            return column == nil || entry.column == nil || entry.column == column
        }
        let ofKind = about.filter { $0.kind == kind }
        let own = ofKind.isEmpty ? about.filter({ $0.kind == nil }) : ofKind
        return !own.isEmpty && own.allSatisfy(\.isAccepted)
    }

    /// Names the accepted findings. Nil if there are none.
    var summary: String? {
        let accepted = entries.filter(\.isAccepted).map(\.check).distinct
        return accepted.isEmpty ? nil : "The rows of accepted problems stay: " + accepted.joined(separator: ", ")
    }

    private func spares(_ check: String, column: String?, _ splits: Set<String>, ifAccepted isRelated: (Entry) -> Bool)
        -> Bool
    {
        let about = entries.filter { $0.splits == splits }
        let isOpen = about.contains { !$0.isAccepted && $0.check == check && (column == nil || $0.column == column) }
        return !isOpen && about.contains { $0.isAccepted && isRelated($0) }
    }

    private static func concernsCleaning(_ check: String, traits: Set<CheckTrait>) -> Bool {
        cleanedChecks.contains(check) || !traits.isDisjoint(with: [.findsCopies, .findsDuplicates])
    }

    /// A problem's size counts the rows of all its checks, so accepting a problem makes all of those run.
    private static func checks(for settings: MeasureSettings) -> [any Check] {
        let names = Set(settings.acceptances.map(\.check))
        let named = Measures.checks.filter { check in
            names.contains(check.id) && concernsCleaning(check.id, traits: check.traits)
                || names.contains(ProblemFamily.copies.rawValue) && check.traits.contains(.findsCopies)
                || names.contains(ProblemFamily.duplicates.rawValue) && check.traits.contains(.findsDuplicates)
        }
        let ids = named.isEmpty ? [] : cleanedChecks.union(named.map(\.id))
        return Measures.checks.filter { ids.contains($0.id) }
    }
}
