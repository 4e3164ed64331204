package import QuorumCore

/// A labeling project: a form, and the policies for serving and deciding its tasks.
package struct Project: Sendable, Hashable {
    package let id: ProjectID
    package let name: String
    /// Markdown shown to annotators.
    package let guidelines: String
    package var policy: QuorumPolicy
    package let chunking: ChunkingSettings
    package let dispatch: DispatchPolicy
    package let adjudication: AdjudicationPolicy
    package let gold: GoldPolicy
    package let createdAt: Timestamp
    package var form: Form

    /// A project of one kind.
    package init(
        id: ProjectID, name: String, kind: TaskKind, guidelines: String, labels: [String],
        scale: RatingScale? = nil, policy: QuorumPolicy, chunking: ChunkingSettings,
        dispatch: DispatchPolicy = .default,
        adjudication: AdjudicationPolicy? = nil, gold: GoldPolicy = .none, createdAt: Timestamp
    ) {
        self.id = id
        self.name = name
        self.guidelines = guidelines
        self.policy = policy
        self.chunking = chunking
        self.dispatch = dispatch
        self.adjudication = adjudication ?? .default(for: kind)
        self.gold = gold
        self.createdAt = createdAt
        form = Form(asking: QuestionSettings(kind: kind, labels: labels, scale: scale, matching: Matching(policy)))
    }

    package var kind: TaskKind { form.kind }

    /// The labels that the project defines; empty if its kind has none.
    package var labels: [String] { form.bareQuestion?.labels ?? [] }

    /// The rating scale, if answers are numbers.
    package var scale: RatingScale? { form.bareQuestion?.scale }

    /// The schema that answers are validated against.
    package var answers: AnswerSchema { AnswerSchema(kind: kind, labels: labels, scale: scale) }

    package var questions: [QuestionSettings] { form.questions }

    /// The only medium that its chunks can have; nil if both work.
    package var medium: MediaKind? { form.soleMedium }
}
