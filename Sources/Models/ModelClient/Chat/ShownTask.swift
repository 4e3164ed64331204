import Consensus
import QuorumCore
import ServiceRecords

/// The fields of a task as a chat model sees them. It gets no other columns.
///
/// In half of the tasks, compared or ranked fields change places, and such a list is reversed.
struct ShownTask {
    let context: AnswerContext
    /// The form under the names that the model sees.
    let form: Form
    private let fields: TaskFields
    private let isSwapped: Bool

    init(_ item: ModelItem, of blind: BlindForm) {
        form = blind.form
        context = AnswerContext(
            text: item.text?.text, metadata: item.content.metadata, pair: item.text?.pair, purpose: .prediction)
        fields = blind.fields(of: item)
        isSwapped = item.isSwapped
    }

    /// A JSON object, and the pictures that it refers to by number.
    var message: (text: String, pictures: [JSONTree]) {
        var pictures: [JSONTree] = []
        let members = order.map { field -> String in
            guard field.type != .audio else { return #"\#(field.name.quoted): "(the attached recording)""# }
            guard let value = fields.values[field.name] else { return "\(field.name.quoted): null" }
            var items = field.isList ? value.elements ?? [] : [value]
            if isReversed(field.name) { items.reverse() }
            for index in items.indices where field.type == .image {
                pictures.append(items[index])
                items[index] = .string("(attached picture \(pictures.count))")
            }
            return "\(field.name.quoted): \(json(field.isList ? .array(items) : items[0], of: field.name))"
        }
        return ("{\(members.joined(separator: ", "))}", pictures)
    }

    /// A list stays as it is if a question depends on which element wins, since all tasks share the instructions. So does
    /// one whose elements are chosen or linked, where the order may carry meaning.
    func isReversed(_ list: String?) -> Bool {
        guard isSwapped, let list else { return false }
        let referring = form.questions.filter { $0.refers(to: list) }
        return !referring.isEmpty
            && referring.allSatisfy { ranking in
                ranking.ranksOptions && form.questions.allSatisfy { $0.when[ranking.name] == nil }
            }
    }

    /// - Parameter quotes: The `ChatReading.quotes` of the earlier questions.
    func references(of question: QuestionSettings, quotes: [String: [Int]] = [:]) -> ChatReferences? {
        guard question.hasReferences else { return nil }
        guard let list = question.options.count == 1 ? question.options[0] : question.on else {
            return ChatReferences(question: question, names: question.options + question.labels)
        }
        let numbers = (quotes[list] ?? Array(fields.elements(of: list).indices)).map { String($0 + 1) }
        return ChatReferences(question: question, names: isReversed(list) ? numbers.reversed() : numbers)
    }

    /// The text that spans refer to: one for each item or turn that the question is asked about, or else a single one.
    func texts(of question: QuestionSettings) -> [String] {
        let text = TaskFields.text(of: question.on.flatMap { fields.values[$0] }) ?? ""
        guard let list = question.each, form[field: list] != nil else { return [text] }
        return fields.elements(askedBy: question).map {
            question.on == list ? TaskFields.text(of: $0) ?? "" : text
        }
    }

    /// Models count badly, so the elements that they must refer to are shown with their numbers.
    private func json(_ value: JSONTree, of field: String) -> String {
        guard let elements = value.elements,
            form.questions.contains(where: { $0.hasReferences && $0.refers(to: field) })
        else { return value.json }
        return "{" + elements.enumerated().map { #""\#($0 + 1)": \#($1.json)"# }.joined(separator: ", ") + "}"
    }

    private var order: [FormField] {
        guard isSwapped else { return form.fields }
        let compared = form.comparedFields
        var sides = compared
        return form.fields.map { compared.contains($0) ? sides.removeLast() : $0 }
    }
}
