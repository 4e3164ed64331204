internal import DatasetReader
internal import QuorumCore

/// The rows of a split that the leakage checks find in the training split or the reference.
struct SplitLeaks {
    /// These are about columns or a whole split, and do not say that a model has seen a row.
    private static let unrelated: [any Check] = [
        TargetLeakage(), PreprocessingLeakage(), OrderLeakage(), IndexLeakage(), TimeLeakage(), OversamplingLeakage(),
    ]

    private(set) var copies: Set<Int> = []
    private(set) var inSharedGroups: Set<Int> = []
    private(set) var checks: [CheckResult] = []
    private(set) var warnings: [Message] = []

    init(_ input: Dataset, split: Int, settings: MeasureSettings) throws {
        let data = PartitionedData(PartitionedDataset(input), settings: settings)
        let seen = [input.splits[data.trainingSplit].name, "reference"]
        let ids = Set(Measures.checkIDs(matching: "leakage")).subtracting(Self.unrelated.map(\.id))
        let canLeak = split != data.trainingSplit || input.reference != nil
        for check in Measures.checks(chosenBy: settings) where canLeak && ids.contains(check.id) {
            let finding = try check.outcome(on: data)
            checks.append(check.result(of: finding))
            for gap in finding.gaps {
                warnings.append("\(check.id) may have missed leaked rows, because it did not look for \(gap.phrase)")
            }
            guard case .measured(let found) = finding, found.verdict > .pass else { continue }
            guard let flagged = found.rows?() else {
                warnings.append("\(check.id) lists no rows to leave out, but found: \(found.summary)")
                continue
            }
            let rows = flagged.filter { $0.split == split && seen.contains($0.reason.otherSplit ?? "") }.map(\.row)
            if check is GroupLeakage { inSharedGroups.formUnion(rows) } else { copies.formUnion(rows) }
        }
    }

    var note: String {
        let ran = checks.filter { $0.verdict != .skipped }.map(\.id)
        guard !ran.isEmpty else {
            return "Leaks were not looked for; that takes the training split or \(option: .reference)"
        }
        return "\(Wording.count(copies.count, "row")) leaked"
            + (inSharedGroups.isEmpty ? "" : ", \(Wording.count(inSharedGroups.count)) in groups from training")
            + " (checked: \(ran.joined(separator: ", ")))"
    }
}
