import LabelServices
import LabelStore
import QuorumCore

/// The JSON form of `ProjectQuality`, which documents the fields.
struct QualityJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "Quality"

    struct Estimate: Codable, Sendable, NamedSchema {
        static let schemaName = "Estimate"

        struct Interval: Codable, Sendable {
            let low: Double
            let high: Double
        }

        @Nullable var value: Double?
        @Nullable var interval: Interval?

        init(_ estimate: ProjectQuality.Estimate) {
            value = estimate.value
            interval = estimate.interval.map { Interval(low: $0.low, high: $0.high) }
        }
    }

    /// An accuracy: how many answers were compared with a reference label, and how many matched it.
    struct Share: Codable, Sendable, NamedSchema {
        static let schemaName = "Share"

        let compared: Int
        let matched: Int
        let share: Estimate

        init(_ matches: MatchCounts) {
            compared = matches.compared
            matched = matches.matched
            share = Estimate(ProjectQuality.Estimate(matches))
        }
    }

    struct Agreement: Codable, Sendable {
        let tasks: Int
        let answers: Int
        let percent: Estimate
        let fleissKappa: Estimate
        let nominalAlpha: Estimate
        @Nullable var wordErrorAlpha: Estimate?
        @Nullable var ordinalAlpha: Estimate?

        init(_ agreement: ProjectQuality.Agreement) {
            tasks = agreement.tasks
            answers = agreement.answers
            percent = Estimate(agreement.percent)
            fleissKappa = Estimate(agreement.fleissKappa)
            nominalAlpha = Estimate(agreement.nominalAlpha)
            wordErrorAlpha = agreement.wordErrorAlpha.map(Estimate.init)
            ordinalAlpha = agreement.ordinalAlpha.map(Estimate.init)
        }
    }

    struct Annotator: Codable, Sendable {
        struct Recent: Codable, Sendable {
            let labels: Share
            @Nullable var wordErrorRate: Estimate?
        }

        let id: UserID
        let name: String
        let answers: Int
        /// The accuracy against all final labels, against experts' labels only, and on gold tasks.
        let labels: Share
        let experts: Share
        let gold: Share
        let recent: Recent
        @Nullable var wordErrorRate: Estimate?
        @Nullable var paused: Pause.Reason?
        @Nullable var medianSeconds: Double?
        @Nullable var spammerScore: Double?

        init(_ annotator: ProjectQuality.Annotator, name: String, paused: Pause.Reason?) {
            id = annotator.id
            self.name = name
            answers = annotator.answers
            labels = Share(annotator.overall.labels)
            experts = Share(annotator.experts)
            gold = Share(annotator.gold)
            recent = Recent(
                labels: Share(annotator.recent.labels), wordErrorRate: annotator.recent.wordErrorRate.map(Estimate.init)
            )
            wordErrorRate = annotator.overall.wordErrorRate.map(Estimate.init)
            self.paused = paused
            medianSeconds = annotator.medianSeconds
            spammerScore = annotator.spammerScore
        }
    }

    struct Model: Codable, Sendable {
        let model: String
        let predictions: Int
        let labels: Share
        let days: [Day]
        @Nullable var wordErrorRate: Estimate?

        init(_ model: ProjectQuality.Model) {
            self.model = model.name
            predictions = model.predictions
            labels = Share(model.accuracy.labels)
            days = model.days.map(Day.init)
            wordErrorRate = model.accuracy.wordErrorRate.map(Estimate.init)
        }
    }

    struct Day: Codable, Sendable {
        let day: DateTime
        let predictions: Int
        let labels: Share
        @Nullable var meanScore: Double?
        @Nullable var labelShift: Double?
        @Nullable var wordErrorRate: Estimate?

        init(_ day: ProjectQuality.Day) {
            self.day = day.start.dateTime
            predictions = day.predictions
            labels = Share(day.accuracy.labels)
            meanScore = day.meanScore
            labelShift = day.labelShift
            wordErrorRate = day.accuracy.wordErrorRate.map(Estimate.init)
        }
    }

    let agreement: Agreement
    let annotators: [Annotator]
    let models: [Model]
    /// Only if the statistics come from a sample.
    let sample: ProjectQuality.Sample?

    init(_ quality: ProjectQuality, names: UserNames, pauses: [Pause]) {
        let reasons = Dictionary(uniqueKeysWithValues: pauses.map { ($0.annotator, $0.reason) })
        agreement = Agreement(quality.agreement)
        annotators = quality.annotators.map { Annotator($0, name: names[$0.id], paused: reasons[$0.id]) }
        models = quality.models.map(Model.init)
        sample = quality.sample
    }
}
