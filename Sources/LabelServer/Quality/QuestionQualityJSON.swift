import Consensus
import LabelServices
import QuorumCore

/// The quality of one question of a form. With `each`, agreement and accuracy count its elements.
struct QuestionQualityJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "QuestionQuality"

    struct Annotator: Codable, Sendable {
        let id: UserID
        /// How many of their values match the final label.
        let labels: QualityJSON.Share
        /// The mean score of those values, from 0 to 1.
        let score: QualityJSON.Estimate
        /// How many of their values are right on gold tasks.
        let gold: QualityJSON.Share
    }

    struct Model: Codable, Sendable {
        /// The name of its predictions.
        let model: String
        /// How many of its values match the label that people gave.
        let labels: QualityJSON.Share
        /// How often the model and a person agree with the other people. null without tasks of several answers, and for
        /// a question with `each`.
        @Nullable var agreement: AlikeAgreementJSON?
    }

    /// The question's name.
    let name: String
    /// Of the tasks where its vote has ended, those where it reached its quorum.
    let settled: QualityJSON.Share
    /// The accuracy of each annotator whose answers can be compared.
    let annotators: [Annotator]
    /// The same for each model.
    var models: [Model]
    /// How well annotators agree. null for a text that is verified, because they see each other's.
    @Nullable var agreement: QualityJSON.Agreement?
    /// Of the distinct texts where the vote has ended, those that a quorum accepted. Only for a text that is verified.
    @Nullable var accepted: QualityJSON.Share?

    init(_ settings: QuestionSettings, _ counts: FormStatistics.Counts) {
        func share(_ matches: MatchCounts?) -> QualityJSON.Share { QualityJSON.Share(matches ?? MatchCounts()) }
        name = settings.name
        settled = share(counts.settled)
        annotators = Set(counts.labels.keys).union(counts.gold.keys).sorted().map {
            Annotator(
                id: $0, labels: share(counts.labels[$0]), score: share(counts.scores[$0]).share,
                gold: share(counts.gold[$0]))
        }
        models = counts.models.keys.sorted().map { Model(model: $0, labels: share(counts.models[$0])) }
        if settings.matching.match == .verify {
            accepted = share(counts.accepted)
        } else {
            agreement = QualityJSON.Agreement(
                QuestionAgreement(counts.votes.coded, keys: counts.votes.answerKeys, to: settings))
        }
    }
}
