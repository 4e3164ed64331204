import LabelServices

/// How long answers take with and without a model's draft, not counting breaks.
struct ModelTimeJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "ModelTime"

    struct Pace: Codable, Sendable, NamedSchema {
        static let schemaName = "ModelPace"

        /// The number of tasks that were timed.
        let tasks: Int
        /// The number of answers that were timed.
        let answers: Int
        /// The mean time of an answer.
        @Nullable var seconds: Double?
        /// Seconds of work per second of audio, or per answer if the tasks are texts.
        let pace: QualityJSON.Estimate

        init(_ measured: AnswerTimes.Pace) {
            tasks = measured.tasks
            answers = measured.answers
            pace = measured.estimate
            seconds = measured.meanSeconds
        }
    }

    /// `holdout` for the randomised comparison. `all` compares with all answers that had no draft, whose tasks and
    /// annotators may differ in other ways too.
    let basis: ModelEvidence
    /// Whether `pace` is per second of audio, rather than per answer.
    let isPerAudioSecond: Bool
    /// The answers that began with a draft.
    let withDraft: Pace
    /// The answers that did not.
    let withoutDraft: Pace
    /// The seconds that a draft saves per answer. Negative if it costs time.
    let saved: QualityJSON.Estimate
    /// The seconds that all drafts have saved.
    let savedInTotal: QualityJSON.Estimate

    init(_ savings: ModelSavings, in project: ProjectSavings) {
        var (drafted, undrafted) = (savings.times, project.timesWithoutDraft)
        if let arms = savings.bestExperiment?.value, arms.suggested.times.hasEnoughTasks,
            arms.heldOut.times.hasEnoughTasks
        {
            (drafted, undrafted) = (arms.suggested.times, arms.heldOut.times)
            basis = .holdout
        } else {
            basis = .all
        }
        let limit = AnswerTimes.BreakLimit(drafted, undrafted)
        isPerAudioSecond = project.hasAudio
        withDraft = Pace(drafted.pace(within: limit))
        withoutDraft = Pace(undrafted.pace(within: limit))
        let answers = Double(savings.edits.kept.compared)
        let meanLength = project.hasAudio ? savings.edits.audioSeconds / max(answers, 1) : 1
        saved = (withoutDraft.pace - withDraft.pace).scaled(by: meanLength)
        savedInTotal = saved.scaled(by: answers)
    }
}
