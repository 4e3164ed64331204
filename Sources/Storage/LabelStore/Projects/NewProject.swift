package import QuorumCore
package import ServiceRecords

/// The settings of a project to create.
package struct NewProject: Sendable {
    package let name: String
    package let kind: TaskKind
    package let guidelines: String
    /// The labels to choose from. Empty for task kinds that have none.
    package let labels: [String]
    /// nil unless answers are numbers.
    package let scale: RatingScale?
    package let policy: QuorumPolicy
    package let chunking: ChunkingSettings
    package let dispatch: DispatchPolicy
    package let adjudication: AdjudicationPolicy
    package let gold: GoldPolicy
    package let wording: QuestionWording
    package let form: Form

    package init(
        name: String, kind: TaskKind, guidelines: String, labels: [String],
        scale: RatingScale? = nil, policy: QuorumPolicy, chunking: ChunkingSettings,
        dispatch: DispatchPolicy = .default,
        adjudication: AdjudicationPolicy? = nil, gold: GoldPolicy = .none, wording: QuestionWording = QuestionWording(),
        form: Form? = nil
    ) {
        self.name = name
        self.kind = kind
        self.guidelines = guidelines
        self.labels = labels
        self.scale = scale ?? (kind.answerShape == .number ? .default : nil)
        self.policy = policy
        self.chunking = chunking
        self.dispatch = dispatch
        self.form =
            form
            ?? Form(asking: QuestionSettings(kind: kind, labels: labels, scale: self.scale, matching: Matching(policy)))
        self.gold = gold
        self.wording = wording
        self.adjudication = adjudication ?? .default(for: kind)
    }
}
