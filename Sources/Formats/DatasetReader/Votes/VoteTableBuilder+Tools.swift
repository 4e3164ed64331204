internal import QuorumCore

extension VoteTableBuilder {
    /// Reads the answers that people gave to one question of an export.
    init(_ export: ToolExport, question: ExportedQuestion?) {
        for note in export.notes { remark(note.text) }
        for other in export.questions where other.name != question?.name && !other.isUncertain {
            remark("the answers to '\(other.name)' are left out; \(option: .label) takes them instead")
        }
        if let question, question.isUncertain, export.questions.count > 1 {
            remark("the answers were taken from '\(question.name)'; \(option: .label) takes another column")
        }
        for _ in export.foreignRows { leaveOut("not a record of \(export.tool.title)") }
        let kind = question?.kinds.first ?? .classification
        for record in export.records {
            let readings = export.readings(of: record, for: question, as: kind)
            let gold = readings.last { $0.response.author == .gold }?.answer?.vote
            for reading in readings {
                if reading.response.author == .gold {
                    leaveOut(reading.omission?.text ?? "ground truth, which is not a vote")
                }
                guard case .person(let name) = reading.response.author else { continue }
                if let reason = reading.omission { leaveOut(reason.text) }
                guard let answer = reading.answer else { continue }
                add(
                    task: record.name, worker: name ?? export.tool.rawValue, label: answer.vote,
                    seconds: reading.response.seconds.map { "\($0)" }, gold: gold)
            }
        }
    }
}
