package import QuorumCore

/// What a project's random sample says about a judge. The corrected figures, the preview of a version and the dataset
/// card all take their numbers from it.
package struct JudgeEvidence: Sendable {
    /// Why the sample allows no statement about the judge.
    package enum Problem: String, Sendable, Codable, CaseIterable {
        case noSample = "no_sample"
        case tooFewLabels = "too_few_labels"
        case notRandom = "not_random"
        case tooManyLost = "too_many_lost"
    }

    /// Who gave a label.
    package enum LabelSource: String, Sendable {
        case people
        /// People, who may have been shown a model's answer.
        case prefilled
        case model
    }

    /// A label that a model gave or suggested. It never counts as people's.
    package struct AssistedLabel: Sendable, Hashable {
        package let label: String
        package let source: LabelSource
    }

    /// A task of the sample.
    package struct Drawn: Sendable {
        /// nil in a version's evidence, unless the task has a label.
        package let task: TaskID?
        /// Equal for tasks that were drawn together.
        package let unit: Int
        /// The key of the judge's latest answer.
        package let verdict: String?
        /// The key of people's label, or nil if the task has no usable one.
        package let label: String?
        /// Whether the verdict is correct. nil unless the task has a verdict and a label.
        package let isCorrect: Bool?
        /// Whether a reviewer corrected the label after the verdict. Reviewers mostly look where the judge disagrees, so a
        /// correction that agrees with the verdict counts like a missing label.
        package let isRevised: Bool
        package internal(set) var isDiscarded = false
        /// The value of the column by which the evidence is sliced.
        package internal(set) var slice: String?
    }

    /// Tasks that the sample stands for, and that are alike in all of these properties.
    package struct Tally: Sendable, Hashable {
        package enum Kind: String, Sendable, CaseIterable {
            /// Nobody has answered the tasks, so a version can take their verdict.
            case unanswered
            /// Like `unanswered`, but the tasks could not be drawn, so the sample says nothing about them.
            case excluded
            /// People have begun or labeled the tasks, or the tasks must not get a model's label.
            case other
        }

        package let kind: Kind
        package let verdict: String?
        package let label: String?
        package let isCorrect: Bool?
        package internal(set) var assisted: AssistedLabel?
        /// Whether `label` is older than a change of the judge, or comes before such labels in the sample's order.
        package internal(set) var isOlder = false
        package internal(set) var slice: String?
        /// The only task of the tally, if the evidence was read task by task.
        var task: TaskID?
    }

    /// How many tasks of the sample can test a changed judge fairly.
    package struct Newer: Sendable {
        package internal(set) var drawn = 0
        package internal(set) var labeled = 0
        /// Those that people have yet to reach.
        package internal(set) var waiting = 0
    }

    /// The tasks of the sample that count. Those that wait at the end of its random order do not, and neither do the
    /// labels that are older than the judge's instructions, once there are enough newer ones.
    package internal(set) var drawn: [Drawn] = []
    /// The number of tasks that were drawn, were then deleted or discarded in bulk, and count against the judge.
    package internal(set) var erased = 0
    /// The number of tasks that were drawn, without those that a `BulkRemoval` excuses. A version does not keep it.
    package internal(set) var sampleSize = 0
    /// The number of tasks of each sort that are not among `drawn`, without gold and discarded ones.
    package internal(set) var others: [Tally: Int] = [:]
    package internal(set) var problem: Problem?
    /// The labels of the sample that people began before this version of the instructions, or before this model.
    package internal(set) var olderLabels = 0
    /// Whether the judge's instructions or verdicts were changed after some of the labels in `drawn` existed.
    package internal(set) var flatters = false
    /// Whether `drawn` leaves out the labels that are older than the instructions.
    package internal(set) var usesNewerLabels = false
    /// Whether a first version or an imported model is newer than labels of the sample.
    package internal(set) var mayKnowLabels = false
    package internal(set) var newer = Newer()

    /// The number of tasks in `drawn` that have a label.
    package var labelCount: Int { drawn.count { $0.label != nil } }
}

extension JudgeEvidence.LabelSource: ColumnValue {}
extension JudgeEvidence.Problem: ColumnValue {}
extension JudgeEvidence.Tally.Kind: ColumnValue {}
