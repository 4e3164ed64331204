internal import DatasetReader
internal import MapReduce
internal import TableScans

/// Tests a rule on aggregates, and puts its failure into words. A rule that cannot be tested is broken.
enum BrokenAggregate {
    static func symptoms(of rule: Rule, in splits: [Int], _ data: PartitionedData) throws -> [Symptom] {
        guard case .aggregate(let sql, let perSplit) = rule.condition else { return [] }
        func symptom(_ kind: String, _ verdict: Verdict, in splits: [Int] = [], _ state: String, advice: String)
            -> Symptom
        {
            var finding = data.finding(
                verdict, .whole, in: splits, column: kind == rule.name ? nil : rule.name, kind: kind)
            finding.requiresKind = true
            return Symptom(
                kind: kind, verdict: verdict, summary: "the rule '\(rule.name!)' \(state)", advice: advice,
                columns: rule.columns,
                values: .init(["line": .integer(rule.line)]), findings: [finding])
        }
        guard let whole = try data.parts.whole else {
            return [
                symptom(
                    BrokenRule.untestedKind, .fail, "cannot be tested in a distributed job",
                    advice: "Test it with quorum measure.")
            ]
        }
        let columns = try RuledColumns(data)
        return (perSplit ? splits.map { [$0] } : [splits]).compactMap { splits in
            let tables = splits.map { split in rule.columns.map { columns.cells($0, in: whole.splits[split]) } }
            let outcome: AggregateExpression.Outcome
            switch AggregateExpression(sql).outcome(on: tables, columns: rule.columns) {
            case .success(let found): outcome = found
            case .failure(let obstacle):
                return symptom(
                    BrokenRule.untestedKind, .fail, "could not be tested: " + obstacle.wording.reason,
                    advice: obstacle.wording.advice)
            }
            guard !outcome.holds else { return nil }
            let figures = outcome.figures.map { call, value in
                "\(call) is "
                    + (value.map { Excerpt.of(Double($0).map(Wording.number) ?? $0) } ?? "null")
            }
            return symptom(
                rule.name!, rule.onlyWarns ? .warn : .fail, in: perSplit ? splits : [],
                "does not hold\(perSplit ? " in " + data.splits[splits[0]].name : ""): \(Wording.series(figures))",
                advice: RuleCheck.aggregate.advice)
        }
    }
}

extension AggregateExpression.Obstacle {
    fileprivate var wording: (reason: String, advice: String) {
        switch self {
        case .mixedColumn(let name):
            ("'\(name)' has text among its numbers or dates", "Correct these cells. A rule for its type lists them.")
        case .otherType(let call, let literal):
            ("\(call) has another type than \(literal)", "Write numbers without quotes, and dates as '2026-01-31'.")
        case .error: ("it ends in an error or takes too much work", "Simplify the rule.")
        }
    }
}
