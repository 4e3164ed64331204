import LabelServices
import LabelStore

/// What people would say to one question about all tasks, estimated from a judge's verdicts and the random sample.
struct QuestionFiguresJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "QuestionFigures"

    enum Basis: String, Codable, Sendable, CaseIterable {
        case sample
        case allLabeled = "all_labeled"
    }

    enum TableBasis: String, Codable, Sendable, CaseIterable { case sample, labeled }

    struct Sample: Codable, Sendable, NamedSchema {
        static let schemaName = "FigureSample"

        /// The number of drawn tasks. After a fair test, those with older labels are left out. So are most of those that
        /// were erased or discarded in bulk, together with tasks outside the sample.
        let drawn: Int
        /// How many of them have a label that counts. In an unfinished sample, labels count in its random order.
        let labeled: Int
        /// How many have none.
        let unlabeled: Int
        /// How many of the unlabeled ones widen the interval, because they were begun, discarded, withheld or erased.
        let lost: Int
        /// How many of the lost ones can still get a label, because they were only begun, skipped or contested.
        let begun: Int
        /// How many of the labeled ones widen the interval, because a reviewer corrected their label to the judge's verdict.
        let revised: Int
        /// Whether whole groups or single tasks are drawn.
        let unit: RandomSample.Unit
        /// The number of independent draws among the labeled tasks. If it is below `labeled`, groups widen the interval.
        let groups: Int
    }

    struct Figure: Codable, Sendable, NamedSchema {
        static let schemaName = "CorrectedFigure"

        /// What people would say. Its value and interval are null if there is no basis for them.
        let corrected: QualityJSON.Estimate
        /// What the judge alone says, or null if it has no verdicts.
        @Nullable var judge: Double?
    }

    struct Share: Codable, Sendable, NamedSchema {
        static let schemaName = "CorrectedShare"

        /// One of the question's answers.
        let answer: String
        /// The share of the tasks to which people would give it. Its value and interval are null without a basis.
        let corrected: QualityJSON.Estimate
        /// Its share of the judge's verdicts, or null if there are none.
        @Nullable var judge: Double?
    }

    struct Cell: Codable, Sendable, NamedSchema {
        static let schemaName = "VerdictCell"

        /// People's label.
        let label: String
        /// The judge's answer.
        let verdict: String
        /// The number of tasks that have both.
        let tasks: Int
    }

    struct Matches: Codable, Sendable, NamedSchema {
        static let schemaName = "VerdictMatches"

        /// The number of tasks that have both people's label and a verdict.
        let compared: Int
        /// How many of those verdicts are correct.
        let matched: Int
    }

    struct FairTest: Codable, Sendable, NamedSchema {
        static let schemaName = "FairTest"

        /// About how many new tasks there will be to label.
        let labels: Int
        /// The sample's share that draws them. It is the current share if enough drawn tasks already wait.
        let share: Double
    }

    struct Narrowing: Codable, Sendable, NamedSchema {
        static let schemaName = "Narrowing"

        /// About how many more tasks are drawn.
        let labels: Int
        /// The sample's share that draws them.
        let share: Double
        /// The expected half of the interval's width once all drawn tasks have a label: of the mean, of the win rate or
        /// of the least certain share.
        let halfWidth: Double
    }

    struct Kept: Codable, Sendable, NamedSchema {
        static let schemaName = "KeptAnswer"

        /// One of the question's answers.
        let answer: String
        /// The number of tasks that have it as their label or, if nobody has answered them, as their verdict.
        let rows: Int
        /// The estimated number of those to which people would give another answer. null without a basis.
        @Nullable var bad: Int?
        /// The one-sided 95% upper bound of that number. It is also null if the figures flatter the judge.
        @Nullable var maxBad: Int?
        /// The estimated number of tasks that have another verdict, although people would give this answer.
        @Nullable var goodLeftOut: Int?
    }

    struct Slice: Codable, Sendable, NamedSchema {
        static let schemaName = "FigureSlice"

        /// The column's value as text, or null for the tasks without one.
        @Nullable var value: String?
        /// The number of tasks with that value.
        let tasks: Int
        /// The number of labels that its figures rest on. With fewer than 20, it has no corrected figures.
        let labeled: Int
        /// Each answer's share. With fewer than 10 verdicts, `judge` is null here and in the other figures.
        let shares: [Share]
        /// The mean rating. null for other questions.
        @Nullable var mean: Figure?
        /// The win rate of the first option. null for other questions.
        @Nullable var winRate: Figure?
    }

    /// The name of the judge's predictions.
    let model: String
    /// The question's name.
    let question: String
    /// What the question asks for.
    let kind: GradedQuestion.Kind
    /// Its possible answers.
    let answers: [String]
    /// The number of tasks that are asked it, without gold and discarded ones.
    let tasks: Int
    /// How many of them have a verdict.
    let judged: Int
    /// The random sample, or null if the project has none.
    @Nullable var sample: Sample?
    /// What the corrected figures rest on. `all_labeled` figures are exact. null if there are none.
    @Nullable var basis: Basis?
    /// Why there are no corrected figures, or null if there are.
    @Nullable var problem: JudgeEvidence.Problem?
    /// Whether the corrected figures use the verdicts. Otherwise people's labels alone give them.
    let usesJudge: Bool
    /// Each answer's share of the tasks.
    let shares: [Share]
    /// The mean rating. null for other questions.
    @Nullable var mean: Figure?
    /// The win rate of a comparison's first option, where a tie counts half. null for other questions.
    @Nullable var winRate: Figure?
    /// People's labels against the judge's verdicts, without empty cells.
    let table: [Cell]
    /// Whether `table` and `agreement` cover the sample, or all tasks that people labeled without a draft.
    let tableBasis: TableBasis
    /// The number of tasks in `table`.
    let compared: Int
    /// How many of their verdicts are correct.
    let matched: Int
    /// How often a person and the judge agree with the other people. null without tasks of several answers.
    @Nullable var agreement: AlikeAgreementJSON?
    /// The number of the sample's labels that are older than the model or its instructions.
    let olderLabels: Int
    /// Whether the judge's instructions or verdicts were changed after some of the labels in `table` existed.
    let flatters: Bool
    /// Whether the figures and `table` rest only on labels that are newer than the instructions, after a fair test.
    let usesNewerLabels: Bool
    /// Whether a first version or an imported model is newer than labels of the sample.
    let mayKnowLabels: Bool
    /// How to get labels that are newer than the instructions. null unless the figures flatter and the sample can grow.
    @Nullable var fairTest: FairTest?
    /// What a larger sample would gain. null unless `basis` is `sample` and the sample can grow.
    @Nullable var narrowing: Narrowing?
    /// For each answer, what an export of the tasks with that answer would hold.
    let kept: [Kept]
    /// The imported columns that have few values, by which the figures can be sliced.
    let sliceColumns: [String]
    /// The figures for each value of the column `slice`, the largest first.
    let slices: [Slice]
    /// The model's matches on the sample's tasks that also count for the model `shared_with`. null without that query.
    @Nullable var shared: Matches? = nil
}
