internal import DatasetReader
internal import QuorumCore

extension [Problem] {
    /// The JSON list, in which a defect includes the observations that have its id.
    var value: ReportValue {
        var observations = observations
        let entries = defects.map { defect in
            let index = observations.firstIndex { $0.id == defect.id }
            return defect.value(observing: index.map { observations.remove(at: $0) })
        }
        return .list(entries + observations.map { $0.value(observing: nil) })
    }
}

extension Problem {
    /// - Parameter observed: The observations that have the id of this defect.
    fileprivate func value(observing observed: Problem?) -> ReportValue {
        let sentences = paragraphs().flatMap(\.self)
        let value: ReportValue = [
            "id": .text(id), "title": .text(title), "severity": .text(severity.name), "tier": .text(tier.rawValue),
            "checks": ReportValue(texts: (checks + (observed?.checks ?? [])).distinct),
            "splits": ReportValue(texts: splits), "rows": ReportValue(extent?.rows),
            "of_rows": ReportValue(extent?.total), "statement": .text(sentences[0]),
            "details": ReportValue(texts: sentences.dropFirst()), "lines": .list(lines.map(\.value)),
            "remarks": .list(remarks.map(\.sentenceValue)),
            "observation": (isDefect ? observed : self)?.observationValue ?? .null,
            "quotes": .list(quotes.map(\.value)), "advice": ReportValue(advice),
            "remedy": remedy.map { $0.value(text: $0.text) } ?? .null, "repair": .text(repair.rawValue),
            "accept": ReportValue(texts: acceptances + (observed?.acceptances ?? [])),
        ]
        return value.adding(subsets.map { [.init(name: "subsets", value: ReportValue(texts: $0))] } ?? [])
    }

    private var observationValue: ReportValue {
        brief.sentenceValue.adding(
            .init(["checks": ReportValue(texts: checks), "subset": ReportValue(lines[0].subset)]))
    }
}

extension Problem.Line {
    fileprivate var value: ReportValue {
        [
            "tier": .text(tier.rawValue), "verdict": .text(verdict.rawValue), "checks": ReportValue(texts: checks),
            "subset": ReportValue(subset), "splits": ReportValue(texts: splits), "column": ReportValue(column),
            "rows": ReportValue(extent?.rows), "of_rows": ReportValue(extent?.total),
            "subjects": ReportValue(texts: clauses.flatMap { $0.arguments(.subject) }.distinct),
            "sentences": .list(clauses.map(\.sentenceValue)),
        ]
    }
}

extension Message {
    fileprivate var sentenceValue: ReportValue { value(text: sentence) }

    /// The English text, and the stored form from which a page translates it.
    fileprivate func value(text: String) -> ReportValue { ["text": .text(text), "message": .text(stored)] }
}

extension ReportValue {
    init(texts: some Sequence<String>) { self = .list(texts.map { .text($0) }) }
}
