import Consensus
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords
import Statistics

struct SpotCheckJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "SpotCheck"

    /// The checked task.
    let task: TaskID
    /// The name of the person who checked it.
    let reviewer: String
    /// When it was checked.
    let checkedAt: DateTime
    /// Where the checked label came from.
    let origin: LabelOrigin
    /// Whether the reviewer corrected the label.
    let isError: Bool
    /// The questions that were corrected. Only for an error in a form.
    let questions: [String]?

    init(_ check: SpotCheck, names: UserNames) {
        task = check.task
        reviewer = names[check.reviewer]
        checkedAt = check.checkedAt.dateTime
        origin = check.origin
        isError = check.correction != nil
        questions = check.questions.isEmpty ? nil : check.questions
    }
}

struct LeasedSpotCheckJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "LeasedSpotCheck"

    let task: TaskJSON
    /// Where the label came from.
    let origin: LabelOrigin
    /// Whether the reviewer answered or decided the task, which only happens if all reviewers did.
    let isOwnWork: Bool

    init(_ check: LeasedSpotCheck, of project: Project, names: UserNames) throws {
        task = try TaskJSON(check.detail, of: project, names: names)
        origin = check.origin
        isOwnWork = check.isOwnWork
    }
}

struct SpotCheckResultsJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "SpotCheckResults"

    struct ErrorRate: Codable, Sendable, NamedSchema {
        static let schemaName = "ErrorRate"

        /// The number of checked labels.
        let checked: Int
        /// How many of them were wrong.
        let errors: Int
        /// `errors` divided by `checked`.
        let rate: Double
        /// The lower bound of the rate's 95% Wilson interval.
        let low: Double
        /// Its upper bound.
        let high: Double

        /// Fails if nothing was checked.
        init?(_ counts: SpotCheckResults.Counts) {
            guard let interval = ProportionInterval(successes: Double(counts.errors), trials: counts.checked) else {
                return nil
            }
            checked = counts.checked
            errors = counts.errors
            rate = Double(errors) / Double(checked)
            low = interval.low
            high = interval.high
        }
    }

    /// The fraction of tasks in the sample.
    let share: Double
    /// The number of settled tasks in the sample that are not checked yet. Counting stops at 10,000.
    let waiting: Int
    /// The error rate of all checked labels. null until one is checked.
    @Nullable var total: ErrorRate?
    /// The error rates by where the checked label came from: `quorum`, `expert` or `prediction`.
    let byOrigin: [String: ErrorRate]
    /// The last ten errors, newest first.
    let recentErrors: [SpotCheckJSON]
    /// How often each question was corrected. Only once an error was found in a form.
    let errorsByQuestion: [String: Int]?

    init(_ results: SpotCheckResults, names: UserNames) {
        share = results.share
        waiting = results.waiting
        byOrigin = Dictionary(uniqueKeysWithValues: results.byOrigin.map { ($0.rawValue, $1) })
            .compactMapValues(ErrorRate.init)
        recentErrors = results.recentErrors.map { SpotCheckJSON($0, names: names) }
        errorsByQuestion = results.errorsByQuestion.isEmpty ? nil : results.errorsByQuestion
        total = ErrorRate(results.total)
    }
}
