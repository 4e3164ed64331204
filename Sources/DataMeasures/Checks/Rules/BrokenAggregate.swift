internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableScans

/// Tests a rule on aggregates, and puts its failure into words. A rule that cannot be tested is broken.
enum BrokenAggregate {
    static func findings(of rule: Rule, in splits: [Int], _ data: PartitionedData) throws -> [Finding] {
        guard case .aggregate(let sql, let perSplit) = rule.condition, let name = rule.name else { return [] }
        func broken(
            _ kind: String, _ verdict: Verdict, in splits: [Int] = [], statement: Message, advice: Message? = nil
        )
            -> Finding
        {
            var finding = data.finding(
                verdict, .whole, in: splits, column: kind == name ? nil : name, kind: kind, statement: statement,
                advice: advice)
            finding.requiresKind = true
            return finding.with(values: ["line": .integer(rule.line), "columns": .list(rule.columns.map { .text($0) })])
        }
        guard let whole = try data.parts.whole else {
            return [
                broken(
                    BrokenRule.untestedKind, .fail,
                    statement: "the rule '\(name)' cannot be tested in a distributed job",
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
                return broken(
                    BrokenRule.untestedKind, .fail,
                    statement: "the rule '\(name)' could not be tested: \(obstacle.reason)",
                    advice: obstacle.advice)
            }
            guard !outcome.holds else { return nil }
            let figures = Message(
                series: outcome.figures.map { call, value in
                    let text = value.map { Double($0).map(Wording.number) ?? $0 } ?? "null"
                    return Message("\(call) is \(subject: text)")
                })
            return broken(
                name, rule.onlyWarns ? .warn : .fail, in: perSplit ? splits : [],
                statement: perSplit
                    ? "the rule '\(name)' does not hold in \(data.splits[splits[0]].name): \(figures)"
                    : "the rule '\(name)' does not hold: \(figures)")
        }
    }
}

extension AggregateExpression.Obstacle {
    fileprivate var reason: Message {
        switch self {
        case .mixedColumn(let name): "'\(name)' has text among its numbers or dates"
        case .otherType(let call, let literal): "\(call) has another type than \(literal)"
        case .error: "it ends in an error or takes too much work"
        }
    }

    fileprivate var advice: Message {
        switch self {
        case .mixedColumn: "Correct these cells. A rule for the column's type lists them."
        case .otherType: "Write numbers without quotes, and dates as '2026-01-31'."
        case .error: "Simplify the rule."
        }
    }
}
