import Consensus
import LabelServices
import LabelStore

/// What each model costs and saves, and how good it is. Intervals are 95% confidence intervals.
struct ModelReportJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "ModelReport"

    /// The number of tasks that were measured.
    let tasks: Int
    /// Whether they are only a sample of the project's tasks.
    let isSample: Bool
    /// Each model's results. The model with the latest prediction comes first.
    var models: [ModelSavingsJSON]

    init(_ project: ProjectSavings, isSample: Bool, measured: [String: ModelOnSample]) {
        tasks = project.tasks
        self.isSample = isSample
        models = project.latestModels.compactMap { name in
            project.models[name].map { ModelSavingsJSON($0, named: name, in: project, onSample: measured[name]) }
        }
    }
}

struct ModelSavingsJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "ModelSavings"

    /// What annotators did with the drafts that they were shown.
    struct Drafts: Codable, Sendable {
        /// The edits that turn the drafts into the answers, after normalisation.
        struct Words: Codable, Sendable {
            /// The number of words in the drafts.
            let total: Int
            /// The number of words that annotators replaced.
            let replaced: Int
            /// The number of words that they deleted.
            let deleted: Int
            /// The number of words that they inserted.
            let inserted: Int
        }

        /// The number of answers that began with a draft.
        let shown: Int
        /// How many of them left it unchanged.
        let kept: Int
        /// The edits that turn the drafts into the answers, after normalisation. null unless answers are transcripts.
        @Nullable var words: Words?
    }

    struct Groups: Codable, Sendable, NamedSchema {
        static let schemaName = "ModelAccuracyGroups"

        struct Group: Codable, Sendable {
            /// The language or the speaker.
            let name: String
            /// How well the predictions match this group's labels.
            let accuracy: ModelAccuracyJSON
        }

        /// The number of groups that have labels. Counting stops at 10,000.
        let total: Int
        /// The 50 with the most labels.
        let largest: [Group]

        init(_ groups: GroupedAccuracy) {
            total = groups.count
            largest = groups.largest.map { Group(name: $0.name, accuracy: ModelAccuracyJSON($0.accuracy)) }
        }
    }

    /// The name of its predictions, such as `whisper@2`.
    let model: String
    /// The number of its predictions.
    let predictions: Int
    /// What its runs cost per prediction. null if its predictions were imported.
    @Nullable var costPerTask: Double?
    let drafts: Drafts
    let time: ModelTimeJSON
    /// How well its predictions match the labels of the random sample or, if those are not representative, all labels
    /// that people gave.
    let accuracy: ModelAccuracyJSON
    /// Whether `accuracy` stands for all of the project's tasks. Otherwise it can be far too high or too low.
    let isRepresentative: Bool
    /// Whether it is newer than labels of the sample, and so may have learned from them.
    let mayKnowSample: Bool
    /// The accuracy by language.
    let languages: Groups
    /// The accuracy by speaker.
    let speakers: Groups
    /// The randomised comparison. null until a task that could have been held out is answered.
    @Nullable var holdout: ModelHoldoutJSON?
    /// The corrected figures for each question with one label, a rating or a comparison. null for a sample.
    @Nullable var questions: [QuestionFiguresJSON]?

    init(_ savings: ModelSavings, named name: String, in project: ProjectSavings, onSample: ModelOnSample?) {
        let edits = savings.edits
        let words = Drafts.Words(
            total: edits.words.referenceCount, replaced: edits.words.substitutions, deleted: edits.words.deletions,
            inserted: edits.words.insertions)
        model = name
        predictions = savings.predictions
        drafts = Drafts(shown: edits.kept.compared, kept: edits.kept.matched, words: project.hasWords ? words : nil)
        time = ModelTimeJSON(savings, in: project)
        accuracy = onSample?.accuracy ?? ModelAccuracyJSON(savings.accuracy)
        isRepresentative = onSample?.accuracy != nil
        mayKnowSample = onSample?.mayKnowLabels ?? false
        languages = Groups(savings.languages)
        speakers = Groups(savings.speakers)
        holdout = savings.bestExperiment.map { ModelHoldoutJSON($0.value, share: $0.key) }
        questions = nil
    }
}

struct ModelAccuracyJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "ModelAccuracy"

    /// How many predictions match the label.
    var labels: QualityJSON.Share
    /// The word error rate of the predictions. null unless transcripts were compared.
    @Nullable var wordErrorRate: QualityJSON.Estimate?

    init(_ accuracy: DraftAccuracy) {
        labels = QualityJSON.Share(accuracy.matches)
        wordErrorRate = accuracy.wordErrorRate
    }
}
