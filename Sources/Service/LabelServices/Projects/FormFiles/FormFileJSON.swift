import LabelStore
import QuorumCore

package struct FormSource: Decodable, Sendable {
    /// The text of a project or form as JSON or YAML, of Label Studio's XML, or of Argilla's settings.
    let source: String
}

/// The form in a file.
package struct FormFileJSON: Codable, Sendable, NamedSchema {
    package static let schemaName = "FormFile"
    private static let otherSettings = ["chunking", "dispatch", "adjudication", "gold"]

    /// The form, validated and with its defaults.
    let form: FormJSON
    /// The project's name, if the file has one.
    let name: String?
    /// The quorum policy, if the file has one.
    let policy: String?
    /// The guidelines, if the file has any.
    let guidelines: String?
    /// A sentence for each thing in the file that was left out or changed.
    let dropped: [Message]

    /// - Throws: `DomainError` that names the invalid field.
    package init(reading request: FormSource) throws {
        let file = try ProjectFile(request.source)
        let draft = try file.draft(defaultName: "Form")
        let project = try draft.validated()
        form = FormJSON(project.form.described(by: project.wording))
        name = file.settings["name"] == nil ? nil : project.name
        policy = file.settings["policy"] == nil ? nil : project.policy.description
        guidelines = draft.guidelines
        dropped =
            file.dropped
            + Self.otherSettings.filter { file.settings[$0] != nil }
            .map { Message("\"\($0)\" is no part of a form; set it in the project's settings.") }
    }
}
