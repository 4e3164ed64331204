package import LabelStore
import QuorumCore
package import ServiceRecords

/// A `chat` export that teaches a model to grade, although its user may want the chats that were graded.
///
/// The warning is no part of the export's files, whose bytes must not change.
package struct GraderWarning: Sendable {
    /// The name of the question that the rows answer.
    package let question: String
    /// An example of a condition that chooses chats.
    package let condition: String

    /// Returns nil if the project has no chats, or if the options say what the rows should be.
    ///
    /// - Parameter options: As the user gave them.
    package init?(on format: ExportFormat, options: ExportOptions, of project: Project, in store: LabelStore)
        async throws
    {
        guard ExportStyle.chats.formats.contains(format), options.question == nil, options.filter.keep.isEmpty,
            options.styles?.contains(.chats) != true,
            let asked = try format.question(named: nil, of: project) ?? project.form.bareQuestion,
            let label = KeepCondition.choices(of: asked)?.first,
            format.writesChats(of: project, firstText: try await store.sources.firstText(in: project.id))
        else { return nil }
        question = asked.name
        condition = "\(asked.name)=" + (asked.kind == .rating ? "RATING" : label)
    }
}
