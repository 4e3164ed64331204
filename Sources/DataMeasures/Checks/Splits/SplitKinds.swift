internal import DatasetReader
internal import RowAnalysis

/// `splits.kind`: says how each split was separated from training. The checks of drift and leakage go by that.
struct SplitKinds: Check {
    static let id = "splits.kind"
    var id: String { Self.id }
    let title = "Kind of split"
    let approach = CheckApproach.estimate
    let traits: Set<CheckTrait> = [.advisory]
    let tier = Tier.observation
    let advice = "Nothing needs to be done."

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        let designs = try data.splitDesigns()
        guard !designs.isEmpty else { return .missingInput(.splits) }
        let training = data.splits[data.trainingSplit].name
        let special = designs.filter { $0.kind != .random }
        let summary = special.map { "\(data.splits[$0.split].name) is split from \(training) \($0.description)" }
        let table: FindingTable<(split: Int, kind: String, column: String?, group: String?)> = [
            .text("split") { data.splits[$0.split].name }, .text("kind") { $0.kind }, .text("column") { $0.column },
            .text("group") { $0.group },
        ]
        let rows = designs.map { design -> (split: Int, kind: String, column: String?, group: String?) in
            switch design.kind {
            case .random: (design.split, "random", nil, nil)
            case .byGroup(let column): (design.split, "group", column, nil)
            case .byTime(let column, let group): (design.split, "time", column, group)
            }
        }
        return .measured(
            Measurement(
                findings: [],
                overview: special.isEmpty
                    ? "nothing shows a split by group or by time" : summary.joined(separator: "; "),
                values: ["random": .bool(special.isEmpty), "splits": table.values(rows)]))
    }
}
