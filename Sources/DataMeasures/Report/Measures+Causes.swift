extension Measures {
    /// Whether a cause of so many rows accounts for three quarters of an alarm's rows.
    static func explains(_ causeRows: Int, of rows: Int) -> Bool { 4 * causeRows >= 3 * rows }

    /// The results of a run, in which each alarm that only repeats another names that as its cause.
    static func results(of outcomes: [(check: any Check, outcome: CheckOutcome)]) -> [CheckResult] {
        var alarms: [String: Measurement] = [:]
        for case (let check, .measured(let measurement)) in outcomes where measurement.verdict > .pass {
            alarms[check.id] = measurement
        }
        func causes(of id: String) -> [String] {
            guard let alarm = alarms[id] else { return [] }
            return alarm.possibleCauses.filter { other in
                guard let cause = alarms[other], cause.verdict >= alarm.verdict else { return false }
                guard cause.columns.isEmpty || alarm.columns.allSatisfy(cause.columns.contains) else { return false }
                // Rows of the cause in one pair of splits explain nothing in another.
                let extents = zip(cause.extent, alarm.extent)
                return explains(extents.reduce(0) { $0 + min($1.0, $1.1) }, of: extents.reduce(0) { $0 + $1.1 })
            }
        }
        let order = outcomes.map(\.check.id)
        func cause(of id: String) -> String? {
            // Of two alarms that explain each other, the earlier one is the cause.
            let found = causes(of: id).first { other in
                !causes(of: other).contains(id) || order.firstIndex(of: other)! < order.firstIndex(of: id)!
            }
            return found.map { cause(of: $0) ?? $0 }
        }
        return outcomes.map { check, outcome in
            var result = check.result(of: outcome)
            result.cause = cause(of: check.id)
            return result
        }
    }
}
