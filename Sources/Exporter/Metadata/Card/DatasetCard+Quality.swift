internal import QuorumCore

extension DatasetCard {
    /// The paragraphs on what the quality gate found.
    var gate: [String] {
        let gate = export.gate
        var paragraphs: [String] = []
        if !gate.failures.isEmpty {
            let findings = gate.failures.map { "\(Markdown.code($0.check)): \(Markdown.escaped($0.summary))" }
            paragraphs += ["**This dataset failed the quality gate.**", Markdown.bullets(findings)]
        }
        if let reason = gate.reason { paragraphs.append("Reason for exporting it anyway: \(Markdown.escaped(reason))") }
        if let accepted = gate.accepted {
            let lines = accepted.map {
                "\(Markdown.escaped($0.summary)) (\(Markdown.code($0.problem))). Reason: \(Markdown.escaped($0.reason))"
            }
            paragraphs += ["**A manager accepted these problems of the version:**", Markdown.bullets(lines)]
        }
        if let omitted = gate.omitted {
            paragraphs.append(
                "The rows hold no labels, so the quality gate did not run \(listed(omitted.map(Markdown.code))).")
        }
        guard !gate.checks.isEmpty else { return paragraphs }
        let rows = gate.checks.map { [Markdown.code($0.id), $0.verdict.rawValue, Markdown.escaped($0.summary)] }
        return paragraphs + [
            "The quality gate ran these checks, with \(Markdown.code("\(option: .failOn) \(gate.failOn)")):",
            Markdown.table(["check", "result", "finding"], rows),
        ]
    }

    var measurements: [String] {
        guard !export.measures.values.isEmpty else { return [] }
        let rows = export.measures.values.map { [$0.title, formatted($0), interval($0), $0.method] }
        return [
            "These measurements are also in `croissant.json`. For a full report, run `quorum measure`.",
            Markdown.table(["measure", "value", "95% interval", "method"], rows, numeric: 1..<3),
        ] + labelCounts
    }

    private var labelCounts: [String] {
        guard !export.measures.labels.isEmpty else { return [] }
        let splits = survey.nonEmptySplits
        let rows = export.measures.labels.map { label, counts in [Markdown.code(label)] + splits.map { "\(counts[$0])" }
        }
        return [Markdown.table(["label"] + splits.map(\.rawValue), rows, numeric: 1..<splits.count + 1)]
    }

    private func formatted(_ value: MeasuredValue) -> String {
        switch value.kind {
        case .coefficient: rounded(value.value, places: 3)
        case .count(let total): "\(Int(value.value)) of \(total) (\(value.passes == true ? "pass" : "fail"))"
        case .seconds: "\(rounded(value.value, places: 2)) s"
        case .decibels: "\(rounded(value.value, places: 1)) dBFS"
        }
    }

    private func interval(_ value: MeasuredValue) -> String {
        guard let interval = value.interval else { return "" }
        let bounds = [interval.lowerBound, interval.upperBound].map { bound in
            if case .count = value.kind { percent(bound) } else { rounded(bound, places: 3) }
        }
        return bounds.joined(separator: " to ")
    }
}
