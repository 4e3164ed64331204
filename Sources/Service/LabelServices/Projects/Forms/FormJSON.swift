package import QuorumCore

/// The fields that a task shows, and the questions that it asks about them.
package struct FormJSON: Codable, Sendable, NamedSchema {
    package static let schemaName = "Form"

    package struct Field: Codable, Sendable, NamedSchema, ConstrainedSchema {
        package static let schemaName = "FormField"
        package static let constraints: [String: JSONSchema] = ["type": .cases(of: FormField.Content.self)]

        /// The imported column that fills it.
        let name: String
        /// What it holds. The default is `text`.
        let type: String?
        /// Whether it holds a list of them.
        let list: Bool?
        /// Its heading. The default is its name.
        let title: String?
        /// For a chat in a layout of its own: the key of each turn's speaker in imported files. Omitted if there is none.
        let roleKey: String?
        /// The key of each turn's text. It goes with `role_key`.
        let contentKey: String?
    }

    /// What a task shows. Uploads fill the first field.
    let fields: [Field]
    /// What annotators are asked, in order.
    let questions: [QuestionJSON]

    package init(_ form: Form) {
        fields = form.fields.map {
            Field(
                name: $0.name, type: $0.type.rawValue, list: $0.isList, title: $0.title, roleKey: $0.turnKeys?.role,
                contentKey: $0.turnKeys?.content)
        }
        questions = form.questions.map { QuestionJSON($0, in: form) }
    }
}

extension Form {
    /// A project of one kind stores the wording of its question apart from it.
    func described(by wording: QuestionWording) -> Form {
        var form = self
        if encoding == .bare { form.questions[0].wording = wording }
        return form
    }
}
