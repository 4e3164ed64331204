internal import DatasetReader
internal import LabelStore
internal import QuorumCore

extension Form {
    /// Fields that unrelated tasks share.
    private static let backgroundNames = PartNames.systems + ["rules", "guidelines", "rubric"]
    /// Fields that are a task's own prompt, unless another field is their input.
    private static let instructionNames: Set = ["instruction", "instructions", "task"]
    private static let inputNames = Set(PartNames.prompts + ["text", "context", "document", "passage"]).subtracting(
        instructionNames)

    /// What the items of a default group have in common. It depends on no other row, so all files agree on it.
    func groupKey(of values: [String: JSONTree]) -> String {
        guard fields.count > 1 || fields[0].type == .chat else {
            return fields[0].identity(of: values[fields[0].name] ?? .null).cell
        }
        let filled = fields.filter { values[$0.name] != nil && !Self.backgroundNames.contains($0.name.lowercased()) }
        var field = filled.first ?? fields[0]
        if Self.instructionNames.contains(field.name.lowercased()) { field = filled.first(where: isInput) ?? field }
        let value = values[field.name] ?? .null
        guard field.type == .chat, let turns = (field.isList ? value.elements?.first : value)?.elements,
            let prompt = turns.lastIndex(where: { $0["role"]?.text == "user" })
        else { return field.identity(of: value).cell }
        return JSONTree.array(Array(turns[...prompt])).cell
    }

    private func isInput(_ field: FormField) -> Bool {
        let isReply = questions.contains { $0.options.contains(field.name) || $0.prefill == field.name }
        return !isReply && (field.type == .chat || Self.inputNames.contains(field.name.lowercased()))
    }
}
