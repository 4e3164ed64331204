internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// The notes at the top of a report: what was compared, what was skipped, and why.
enum ReportNotes {
    private static let maxFiles = 5

    /// Returns sentences without a final period, starting with the dataset reader's notes. `rare` repeats the
    /// last of them, which are about checks that few datasets need.
    static func sentences(_ data: PartitionedData, _ checks: [CheckResult]) -> (all: [String], rare: [String]) {
        let comparesRows = checks.contains { check in
            ["duplicates.", "leakage."].contains { check.id.hasPrefix($0) }
        }
        // Omit a skip reason that `ComparisonNotes` already states.
        let isCompared = !data.outline.comparedColumns.isEmpty
        let skipped = checks.filter { check in
            check.verdict == .skipped && (isCompared || !comparesRows || check.skipCause != .incomparableRows)
        }
        let missing = MissingInputNotes(skipped, suggestsOptions: data.outline.source == nil)
        let notes =
            (data.settings.declared?.notes(checks) ?? []) + data.outline.notes + questions(data.outline)
            + leftOut(data.outline)
            + (comparesRows ? ComparisonNotes.sentences(data) : [])
            + label(data) + modelLabels(data) + kindOfSplit(checks) + checks.flatMap(\.notes) + reference(data)
        return (notes + missing.sentences + missing.rare, missing.rare)
    }

    /// Those of the sentences that the account of files and roles states too.
    static func repeatingAccount(_ data: PartitionedData, _ checks: [CheckResult]) -> [String] {
        guard !data.outline.account.sources.isEmpty else { return [] }
        let asksElsewhere = !checks.isEmpty || data.outline.account.proposal != nil
        return leftOut(data.outline) + label(data) + (checks.isEmpty ? [] : data.outline.account.doubts)
            + (asksElsewhere ? questions(data.outline) : [])
    }

    private static func questions(_ input: DatasetOutline) -> [String] {
        input.account.questions.map { String($0.text.dropLast()) }
    }

    private static func leftOut(_ input: DatasetOutline) -> [String] {
        guard !input.leftOut.isEmpty else { return [] }
        let more = input.leftOut.count > maxFiles ? " and \(Wording.count(input.leftOut.count - maxFiles)) more" : ""
        return ["files that were not measured: " + input.leftOut.prefix(maxFiles).joined(separator: ", ") + more]
    }

    private static func reference(_ data: PartitionedData) -> [String] {
        guard data.outline.reference != nil, data.textColumns.isEmpty else { return [] }
        return [
            "the data has no texts, so the reference is only compared for drift; to find its rows in the data, pass it "
                + "as the test split"
        ]
    }

    private static func kindOfSplit(_ checks: [CheckResult]) -> [String] {
        checks.filter { $0.id == SplitKinds.id && $0.values["random"] == false }.map(\.summary)
    }

    /// Counts the rows of a project's version that have an accepted prediction or a judge's verdict.
    private static func modelLabels(_ data: PartitionedData) -> [String] {
        guard let whole = try? data.inMemory, whole.input.testOrigin != nil else { return [] }
        let count = whole.splits.reduce(0) { count, split in
            guard let sources = split.table[RoleNames.labelSource] else { return count }
            return count + (0..<split.rowCount).count { sources.text($0) == "model" }
        }
        guard count > 0 else { return [] }
        return ["a model gave the labels of \(Wording.count(count)) of \(Wording.count(data.rowCount)) rows"]
    }

    private static func label(_ data: PartitionedData) -> [String] {
        guard let label = data.roles.label else { return [] }
        guard label.choice != .given else { return ["the label is column '\(label.column)'"] }
        return [
            "the label is column '\(label.column)', found \(label.choice.rawValue); use \(option: .label) to choose "
                + "another"
        ]
    }
}

extension Report {
    /// Whether checks for overlap between splits were selected, but all of them were skipped.
    var skippedOverlapChecks: Bool {
        let comparisons = checks.filter { $0.traits.contains(.comparesSplits) }
        return !comparisons.isEmpty && comparisons.allSatisfy { $0.verdict == .skipped }
    }

    /// The page title: the verdict and its caveat, if any.
    var title: String { "Data report: \(verdict.rawValue)" + (caveat.map { "; " + $0 } ?? "") }

    /// A caveat for a report whose checks do not tell all: about changes, or leakage between splits.
    var caveat: String? {
        if hasChanged { return "the data has changed since \(comparison!.path)" }
        return skippedOverlapChecks && checks.map(\.verdict).max() == .pass
            ? "no rows were compared between splits" : nil
    }
}
