internal import Consensus
package import QuorumCore

/// What a form demands of the values of its fields.
extension Form {

    /// Why a recording or a document cannot be cut into tasks, if so.
    package var objectionToCutting: Message? {
        guard !fieldsInMetadata.isEmpty else { return nil }
        return "a file by itself cannot fill the fields \(fields.map(\.name).joined(separator: ", ")); import a table "
            + "with these columns, in a zip archive with any files that it names"
    }

    /// A text that two chunks share only if all their fields are equal.
    package func identity(text: String?, metadata: String?) -> String {
        guard !named.fields.isEmpty else { return text ?? "" }
        let values = TaskFields(of: self, text: text, metadata: metadata).values
        var members: [String: JSONTree] = [:]
        for field in fields { members[field.name] = values[field.name].map(field.identity) }
        return JSONTree.object(members).json
    }

    /// What `identity` was under each of the `formerFields`.
    package func formerIdentities(text: String, metadata: String?) -> [String] {
        formerFields.map { names in
            let former = Form(fields: fields.filter { names.contains($0.name) }, questions: [])
            return former.identity(text: text, metadata: metadata)
        }
    }

    /// Why the questions cannot be asked about these values, if so.
    package func fault(in values: [String: JSONTree]) -> (field: String, message: Message)? {
        // The prompt of a pair may be empty.
        var needed: [String] {
            (hasPair ? ["a", "b"] : [fields[0].name])
                + questions.flatMap { $0.options + ($0.on == $0.each ? [] : [$0.on ?? ""]) }
        }
        if let empty = fieldsOfCells.first(where: { values[$0.name] == nil && needed.contains($0.name) }) {
            return (empty.name, "it is empty; fill it in, or leave the row out")
        }
        for question in questions {
            if question.options.count == 1, let count = values[question.options[0]]?.elements?.count,
                let allowed = question.kind.optionCounts, !allowed.contains(count)
            {
                let message: Message =
                    allowed == 2...2
                    ? "compares two items, and it has \(count); give two"
                    : "cannot take \(count) options; give \(allowed.lowerBound) to \(allowed.upperBound)"
                return (question.options[0], "\"\(question.name)\" \(message)")
            }
            if let name = question.prefill, case .text(let limit) = question.question.valueType,
                let length = values[name]?.text?.unicodeScalars.count, length > limit
            {
                return (
                    name, Message("it has \(length) characters, and \"\(question.name)\" takes \(limit); shorten it")
                )
            }
        }
        guard questions.contains(where: { $0.each != nil }) else { return nil }
        let first = questions.filter { $0.isVoted && $0.when.isEmpty }
        let isAnyAsked = first.contains { question in
            guard let list = question.each else { return true }
            return !question.elements(in: values[list]).isEmpty
        }
        guard !isAnyAsked, let list = first.first?.each else { return nil }
        return (list, "it has nothing that the questions ask about; fill it in, or leave the row out")
    }
}

extension FormField {
    /// Whether the other's values are stored like its own.
    func holdsValues(of other: FormField) -> Bool {
        isList == other.isList && (type == other.type || type.isText && other.type.isText)
    }
}
