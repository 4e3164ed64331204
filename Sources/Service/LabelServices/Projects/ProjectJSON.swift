package import QuorumCore
package import ServiceRecords

package struct ProjectJSON: Codable, Sendable {
    /// The minimum and maximum length of an audio chunk and the shortest pause to cut at, in seconds.
    struct Chunking: Codable, Sendable {
        /// The minimum length of a chunk.
        let min: Double
        /// The maximum length of a chunk.
        let max: Double
        /// The shortest pause to cut at.
        let pause: Double
    }

    /// How tasks are served to annotators.
    struct Dispatch: Codable, Sendable {
        /// The order of unstarted tasks. `entropy` and `margin` serve the most uncertain prediction first.
        let order: DispatchPolicy.Order
        /// The seed of the random order. Only for roles that may see results.
        let seed: UInt64?
        /// Whether annotators may label their own uploads.
        let ownUploads: Bool
        /// Whether answers are prefilled with a model's prediction.
        let prefill: Bool
        /// The fraction of tasks that are served without their prediction. With a random sample, it is that one's share.
        let holdout: Double
    }

    struct Adjudication: Codable, Sendable, ConstrainedSchema {
        static let constraints: [String: JSONSchema] = ["experts": .range(AdjudicationPolicy.expertRange)]

        /// The number of experts who must reach the same decision.
        let experts: Int
        /// The error categories that an expert can attach to a decision.
        let errorKinds: [String]
    }

    struct Gold: Codable, Sendable {
        /// The fraction of served tasks that are gold.
        let rate: Double
        /// Whether annotators are shown the correct answer afterwards.
        let feedback: Bool
        /// Annotators below this accuracy are paused.
        @Nullable var minAccuracy: Double?
        /// The number of gold answers before `minAccuracy` applies.
        let minAnswers: Int

        init(_ policy: GoldPolicy) {
            rate = policy.rate
            feedback = policy.givesFeedback
            minAccuracy = policy.minAccuracy
            minAnswers = policy.minAnswers
        }
    }

    struct Scale: Codable, Sendable {
        /// The lowest rating.
        let lowest: Int
        /// The highest rating.
        let highest: Int
    }

    struct ScaleEnds: Codable, Sendable {
        /// What the lowest rating means, or empty.
        let lowest: String
        /// What the highest rating means, or empty.
        let highest: String
    }

    let id: ProjectID
    /// Unique on the server.
    let name: String
    /// The kind of question that annotators answer.
    let kind: TaskKind
    /// The shape that answers must have.
    let answerShape: AnswerShape
    /// Its fields and questions. Unless the kind is `form`, they follow from the other settings.
    let form: FormJSON
    /// What annotators are asked about each task. Empty for the default question of the kind.
    let question: String
    /// Instructions for annotators, in Markdown.
    let guidelines: String
    /// The guidelines as safe HTML.
    let guidelinesHTML: String
    /// The labels that annotators choose from.
    let labels: [String]
    /// What the labels mean, by label. Those without a description are left out.
    let labelDescriptions: [String: String]
    /// The range of ratings. null for other kinds.
    @Nullable var scale: Scale?
    /// The words at the ends of the scale. null for other kinds.
    @Nullable var scaleEnds: ScaleEnds?
    /// The quorum policy. With `2/3`, two matching answers settle a task, and it gets at most three.
    let policy: String
    /// How answers are compared: as a whole or by their parts.
    let match: QuorumMatch
    /// The maximum difference between matching ratings.
    let tolerance: Int
    /// The minimum intersection over union of matching spans.
    let overlap: Double
    /// Only for spans: how similar a quorum of answers must be to the spans that settle. 0 waives the test.
    let similarity: Double?
    /// The rules applied to text answers before they are compared.
    let normalisation: [String]
    /// How recordings are cut, in seconds.
    let chunking: Chunking
    let dispatch: Dispatch
    /// How experts decide contested tasks.
    let adjudication: Adjudication
    /// How gold tasks are used. Only for roles that may see results, because annotators could watch for them.
    let gold: Gold?
    let createdAt: DateTime

    package init(_ project: Project, wording: QuestionWording, for role: ProjectRole) {
        let seesResults = role.may(.results)
        id = project.id
        name = project.name
        kind = project.kind
        answerShape = project.kind.answerShape
        form = FormJSON(project.form.described(by: wording))
        question = wording.question
        guidelines = project.guidelines
        guidelinesHTML = Markdown.html(project.guidelines)
        labels = project.labels
        scale = project.scale.map { Scale(lowest: $0.lowest, highest: $0.highest) }
        policy = project.policy.description
        labelDescriptions = wording.labelDescriptions
        match = project.policy.match
        tolerance = project.policy.tolerance
        overlap = project.policy.overlap
        similarity = Matching(project.policy).hasSimilarity ? project.policy.similarity : nil
        normalisation = project.policy.normalisation.names
        chunking = Chunking(
            min: project.chunking.minimum, max: project.chunking.maximum, pause: project.chunking.pause)
        dispatch = Dispatch(
            order: project.dispatch.order, seed: seesResults ? project.dispatch.seed : nil,
            ownUploads: project.dispatch.servesOwnUploads, prefill: project.dispatch.showsPredictions,
            holdout: project.dispatch.holdout)
        adjudication = Adjudication(
            experts: project.adjudication.experts, errorKinds: project.adjudication.errorKinds)
        scaleEnds = project.scale.map { _ in ScaleEnds(lowest: wording.lowestRating, highest: wording.highestRating) }
        gold = seesResults ? Gold(project.gold) : nil
        createdAt = project.createdAt.dateTime
    }
}
