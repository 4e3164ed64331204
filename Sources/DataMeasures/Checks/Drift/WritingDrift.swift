internal import DatasetReader
internal import QuorumCore
internal import RowAnalysis

/// `drift.writing`: finds texts that were preprocessed differently in two splits, such as lowercased in only one.
struct WritingDrift: InMemoryCheck {
    let id = "drift.writing"
    let title = "Splits prepared differently"
    let approach = CheckApproach.estimate
    let needs: [MissingInput] = [.splits]
    let traits: Set<CheckTrait> = [.advisory, .findsDrift]
    let advice = "Prepare all splits with the same steps, or the scores will not show what the model has learned."

    func measure(_ data: MeasuredData) -> CheckOutcome {
        let base = data.traitSample(data.trainingSplit)
        guard base.columns.contains(where: \.isText) else { return .missingInput(.texts) }
        let findings = data.splits.indices.filter { $0 != base.split }.map(data.traitSample).flatMap { other in
            other.sources.indices.compactMap { finding(of: $0, in: other, base: base, data) }
        }
        return .measured(
            Measurement(
                listing: findings, overview: "the texts of all splits are written alike",
                exampleLimit: data.settings.exampleLimit))
    }

    private func finding(of column: Int, in other: TraitSample, base: TraitSample, _ data: MeasuredData) -> Finding? {
        let source = other.sources[column]
        guard source.isUsed, !source.isList, let own = base.sources.firstIndex(where: { $0.title == source.title }),
            case let gaps = TraitGap.between(base.columns[own], other.columns[column]), let widest = gaps.first
        else { return nil }
        let names = [base, other].map { data.splits[$0.split].name }
        let clauses = gaps.prefix(2).map {
            Message(
                "in \(source.title), \(percent: $0.shares.base) of \(names[0]) and \(percent: $0.shares.other) of "
                    + "\(names[1]) \($0.trait.phrase)")
        }
        let difference = widest.shares.other - widest.shares.base
        let examples = [
            other.example(other.columns[column].firstCell(widest.trait, isPresent: difference > 0), of: column, data),
            base.example(base.columns[own].firstCell(widest.trait, isPresent: difference < 0), of: own, data),
        ]
        return data.finding(
            .warn, .init(abs(difference), unit: "difference in share"), in: [other.split, base.split],
            column: source.name, statement: clauses.joined(by: "; ")
        ).with(examples: examples)
    }
}
