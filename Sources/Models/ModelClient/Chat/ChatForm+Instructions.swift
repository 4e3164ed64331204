import Consensus
import QuorumCore

extension ChatForm {
    static let wording = ChatWording(
        task: "The user sends an item as a JSON object of fields. Answer the questions below about it.",
        answer: "an object with a member for each question, in their order")

    static func details(of form: Form) -> [(String, String)] {
        let titles = form.fields.filter { !$0.title.isEmpty }.map { "\($0.name.quoted): \($0.title)" }
        let questions = form.chatQuestions.map {
            ("Question \($0.name.quoted)", (request($0, in: form) + meanings(of: $0)).joined(separator: "\n"))
        }
        return [("Fields", titles.joined(separator: "\n"))] + questions
    }

    private static func request(_ question: QuestionSettings, in form: Form) -> [String] {
        var lines = question.wording.question.isEmpty ? [] : [question.wording.question]
        if let subject = question.on?.quoted, question.kind != .relations {
            lines.append(
                question.kind == .span
                    ? "Extract every word or phrase of \(subject) that a label applies to. \(ChatWording.quoting)"
                    : "Give the \(question.kind.rawValue) of \(subject).")
        }
        if let field = question.wording.about { lines.append("This is about \(field.quoted).") }
        if let prefill = question.prefill { lines.append("Start from \(prefill.quoted), and correct it.") }
        if question.matching.match == .path {
            lines.append("The labels are paths in a tree. Choose the most specific that you are sure of.")
        }
        var value = question.hasReferences ? ChatReferences.words(for: question) : ChatValue(question, about: "").words
        if let tie = question.sideNames.last?.name {
            let sides = question.sideChoices.dropLast().map(\.quoted).joined(separator: " or ")
            let subject = question.options.count == 1 ? "element of \(question.options[0].quoted)" : "field"
            value = "\(sides) for the better \(subject), or \(tie.quoted) if neither is better. Their order is random"
        }
        if let list = question.each {
            let turn = question.role.map { "turn with the role \($0.quoted)" }
            let element = question.isAboutCalls ? #"tool call (in "tool_calls")"# : turn ?? "element"
            lines.append("Give a list with one value for each \(element) of \(list.quoted), in the same order.")
        }
        lines.append("\(question.each == nil ? "The" : "Each") value is \(value).")
        for parent in form.questions {
            guard let values = question.when[parent.name] else { continue }
            let names = values.map { value in parent.sideNames.first { $0.side == value }?.name ?? value }
            let list = names.map(\.quoted).joined(separator: " or ")
            lines.append("It is null unless your answer to \(parent.name.quoted) has \(list).")
        }
        if question.isOptional { lines.append("It is null if the question does not apply.") }
        return lines
    }

    private static func meanings(of question: QuestionSettings) -> [String] {
        let wording = question.wording
        if let scale = question.scale {
            let ends = [(scale.lowest, wording.lowestRating), (scale.highest, wording.highestRating)]
            return ends.filter { !$1.isEmpty }.map { "\($0): \($1)" }
        }
        let labels = question.labels.map { $0.quoted + (wording.labelDescriptions[$0].map { ": \($0)" } ?? "") }
        return labels.isEmpty ? [] : ["Labels:"] + labels
    }
}

extension QuestionSettings {
    /// What a model calls the answers to a comparison in a form. Empty for other questions.
    var sideNames: [(side: String, name: String)] {
        guard kind.hasTextPair else { return [] }
        let names = options.count == 2 ? options : ["first", "second"]
        let tie = ["tie", "neither"].first { !names.contains($0) } ?? "equal"
        return [("a", names[0]), ("b", names[1]), ("tie", tie)]
    }

    /// The names of both sides, and then that of a tie. The sides are sorted, so that their order gives nothing away.
    var sideChoices: [String] { sideNames.dropLast().map(\.name).sorted() + sideNames.suffix(1).map(\.name) }
}
