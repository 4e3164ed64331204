extension Measures {
    /// Whether a cause of so many rows accounts for nine tenths of an alarm's rows.
    static func explains(_ causeRows: Int, of rows: Int) -> Bool { 10 * causeRows >= 9 * rows }

    /// The results of a run, in which each alarm that only repeats another names that as its cause.
    static func results(of findings: [(check: any Check, finding: Finding)]) -> [CheckResult] {
        var alarms: [String: Measurement] = [:]
        for case (let check, .measured(let measurement)) in findings where measurement.verdict > .pass {
            alarms[check.id] = measurement
        }
        func cause(of id: String) -> String? {
            guard let alarm = alarms[id] else { return nil }
            let found = alarm.possibleCauses.first { other in
                alarms[other].map { $0.verdict >= alarm.verdict && zip($0.extent, alarm.extent).allSatisfy(explains) }
                    ?? false
            }
            return found.map { cause(of: $0) ?? $0 }
        }
        return findings.map { check, finding in
            var result = check.result(of: finding)
            result.cause = cause(of: check.id)
            return result
        }
    }
}
