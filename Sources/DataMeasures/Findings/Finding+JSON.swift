internal import QuorumCore

extension Finding {
    /// The members that a baseline keeps.
    func recorded(accepted: Bool) -> [ReportValue.Member] {
        .init([
            "verdict": .text(verdict.rawValue), "column": ReportValue(column),
            "splits": .list(splits.map { .text($0) }),
            "kind": ReportValue(kind), "size": ReportValue(shortest: size.value),
            "unit": .text(size.unit), "of_rows": ReportValue(size.total), "accepted": .bool(accepted),
        ])
    }

    func reported(check: String) -> ReportValue {
        let acceptance = standing?.acceptance
        return ReportValue(
            recorded(accepted: isAccepted),
            adding: [
                "reason": ReportValue(acceptance?.reason), "until": ReportValue(acceptance?.until),
                "accept": ReportValue(isOpen ? Acceptance.line(for: self, of: check) : nil),
                "tier": .text((tier ?? .defect).rawValue), "promoted": .bool(isPromoted),
                "statement": .text(statement.text),
                "subjects": .list(subjects.map { .text($0) }), "values": .object(values),
            ])
    }

    /// Reads a finding of a baseline or a report, without its statement.
    init?(recorded value: ReportValue, check: String) {
        guard let verdict = value["verdict"]?.stringValue.flatMap(Verdict.init), let size = value["size"]?.doubleValue,
            let unit = value["unit"]?.stringValue
        else { return nil }
        self.init(
            verdict: verdict, column: value["column"]?.stringValue,
            splits: value["splits"]?.arrayValue?.compactMap(\.stringValue) ?? [], kind: value["kind"]?.stringValue,
            size: Size(size, unit: unit, total: value["of_rows"]?.intValue), statement: "")
        if case .object(let members)? = value["values"] { values = members }
        // Files from before 2.0.0 give the number of values with spelling variants as a number of rows.
        if check == Findings.spellingCheck, kind == "variant" {
            self.size = Size(size, unit: Size.valuesUnit, total: self.size.total)
        }
    }
}
