internal import Consensus
internal import QuorumCore
internal import ServiceRecords

/// Conditions on the label of a task, or on one question of it.
extension TaskQuery {
    /// SQL condition: `task t` is no task of the random sample that waits for its label.
    static let isOpenToVerdicts = "t.state = 'settled' OR NOT \(RandomSample.hasTask)"

    /// A stored answer to a form as JSON. PostgreSQL could otherwise parse the labels of other projects too.
    func object(_ answer: String) -> String {
        dialect.isSQLite ? answer : "CAST(CASE WHEN t.project = $1 THEN \(answer) END AS JSON)"
    }

    /// What a stored answer says to a question, as text.
    mutating func member(_ question: QuestionSettings, of answer: String) -> String {
        guard project.form.encoding == .object else { return answer }
        let name = bind(question.name)
        return dialect.member(name, of: object(answer))
    }

    mutating func requireLabel(_ label: String, of question: QuestionSettings) {
        require(answer("d.label", gives: label, to: question), joining: .consensus)
    }

    mutating func requireVerdict(_ verdict: TaskFilter.Verdict, on question: QuestionSettings) {
        require("t.gold = 0")
        require(verdict.testsTask)
        let prediction = JudgeEvidence.latest("label", by: bind(verdict.model))
        require(answer(prediction, gives: verdict.value, to: question))
    }

    /// The condition that a stored answer has this label for a question.
    private mutating func answer(_ stored: String, gives label: String, to question: QuestionSettings) -> String {
        let value = member(question, of: stored)
        let parts = question.memberType.fragments(with: label, isNested: false)
        var tests = parts.map { dialect.text(value, contains: bind($0)) }
        if tests.isEmpty { tests = ["\(value) = \(bind(label))"] }
        // A node of a tree also finds the labels below it.
        if question.matching.match == .path {
            let branch = label + "/"
            if parts.isEmpty { tests.append("SUBSTR(\(value), 1, \(branch.unicodeScalars.count)) = \(bind(branch))") }
            for start in question.memberType.fragments(with: branch, isNested: false) {
                tests.append(dialect.text(value, contains: bind(String(start.dropLast()))))
            }
        }
        return tests.joined(separator: " OR ")
    }

    /// - Parameter question: nil to compare all. One that a prediction leaves out is no difference.
    mutating func requireDifferences(of filter: TaskFilter, in question: QuestionSettings?) {
        if let model = filter.differingModel {
            let key = JudgeEvidence.latest("answer_key", by: bind(model))
            let compared = question.map { [$0] } ?? project.questions
            let tests = compared.map { differs(key, in: $0) }
            require(tests.joined(separator: " OR "), joining: .consensus)
        }
        if let annotator = filter.differingAnnotator {
            // In a form that has grown, an answer may lack questions that its author was never asked.
            let compared = question.map { [$0] } ?? (project.form.hasGrown ? project.questions : [])
            let tests =
                compared.isEmpty ? ["d.answer_key <> a.answer_key"] : compared.map { differs("a.answer_key", in: $0) }
            require(
                """
                EXISTS (SELECT 1 FROM annotation a WHERE a.task = t.id AND a.annotator = \(bind(annotator))
                        AND (\(tests.joined(separator: " OR "))) \(Dialect.perRow))
                """, joining: .consensus)
        }
    }

    private mutating func differs(_ key: String, in question: QuestionSettings) -> String {
        member(question, of: "d.answer_key") + " <> " + member(question, of: key)
    }
}

extension TaskFilter.Verdict {
    /// SQL condition: the verdict on `task t` is not hidden from this condition.
    var testsTask: String { includesUnsettled ? TaskQuery.isOpenToVerdicts : "t.state = 'settled'" }
}

extension ValueType {
    /// Compact JSON of this type has the label if it contains one of these. Empty for a single value.
    fileprivate func fragments(with label: String, isNested: Bool) -> [String] {
        func element(_ json: String) -> [String] {
            isNested ? ["[\(json),", "[\(json)]", ",\(json),", ",\(json)]"] : []
        }
        switch self {
        case .text, .choice: return isNested ? ["[" + label.jsonLiteral, "," + label.jsonLiteral] : []
        case .integer: return element(Int(label) == nil ? label.jsonLiteral : label)
        case .optional(let type): return type.fragments(with: label, isNested: isNested)
        case .list(let type): return type.fragments(with: label, isNested: true)
        case .record(let members):
            return members.compactMap { member -> String? in
                guard case .choice = member.type else { return nil }
                return "\(member.name.jsonLiteral):\(label.jsonLiteral)"
            }
        }
    }
}
