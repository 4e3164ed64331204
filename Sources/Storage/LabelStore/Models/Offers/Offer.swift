package import QuorumCore
package import ServiceRecords

package typealias OfferID = Identifier<Offer>

/// The predictions that may be accepted within an error budget, as one look at the sample has shown.
package struct Offer: Sendable, Hashable {
    /// Which of a model's predictions are taken.
    package struct Selection: Sendable, Hashable {
        package let model: String
        /// The lowest score, or nil if no prediction is good enough.
        package let threshold: Double?
        /// The most tasks of one group, if the sample was drawn by group.
        package let groupLimit: Int?
        /// Earlier and later predictions were not measured.
        package let firstPrediction: PredictionID
        package let lastPrediction: PredictionID

        package init(
            model: String, threshold: Double?, groupLimit: Int?, firstPrediction: PredictionID,
            lastPrediction: PredictionID
        ) {
            self.model = model
            self.threshold = threshold
            self.groupLimit = groupLimit
            self.firstPrediction = firstPrediction
            self.lastPrediction = lastPrediction
        }
    }

    /// What is promised, and on which evidence.
    package struct Terms: Sendable, Hashable {
        /// The share of `projectTasks` that may get a wrong label from a model.
        package let budget: Double
        /// The number of the look at the sample, from 1.
        package let look: Int
        /// The number of budgets that share the risk of that look.
        package let choices: Int
        package let projectTasks: Int
        package let sampleSize: Int
        /// Whether it rests on a manager's word that the model has not learned from the sample.
        package let isDeclared: Bool
        /// The bound on the wrong labels among the offered ones.
        package let maxErrors: Int

        package init(
            budget: Double, look: Int, choices: Int = 1, projectTasks: Int, sampleSize: Int, isDeclared: Bool,
            maxErrors: Int
        ) {
            self.budget = budget
            self.look = look
            self.choices = choices
            self.projectTasks = projectTasks
            self.sampleSize = sampleSize
            self.isDeclared = isDeclared
            self.maxErrors = maxErrors
        }
    }

    /// The selected predictions that have one label.
    package struct LabelCounts: Sendable, Hashable {
        /// The number of waiting tasks.
        package var tasks = 0
        /// The number in the sample, and how many of those are wrong.
        package var compared = 0
        package var wrong = 0

        package init() {}
    }

    package let id: OfferID
    package let selection: Selection
    package let terms: Terms
    /// Identifies the questions, the labels and the sample with its labels. The offer is void once they change.
    let stamp: String
    /// The sample's newest task. Those that join later are not part of the stamp.
    let lastTask: TaskID
    package let createdAt: Timestamp
    /// By predicted label, which is empty if no question has a single one.
    package internal(set) var labels: [String: LabelCounts] = [:]
    /// Whether the stamp still holds.
    package internal(set) var isCurrent = false
    /// Whether it has an acceptance that is not undone.
    package let isAccepted: Bool
    /// Set if it is accepted, and its bound no longer holds.
    package internal(set) var lostBound: LostBound?
}

extension Offer.Terms: RowRecord {
    /// Columns of `offer f`.
    static let columns: ColumnList =
        "f.budget, f.look, f.choices, f.project_tasks, f.sample_size, f.is_declared, f.max_errors"

    init(row: inout Row) throws(StoreError) {
        try self.init(
            budget: row.next(), look: row.next(), choices: row.next(), projectTasks: row.next(), sampleSize: row.next(),
            isDeclared: row.next(), maxErrors: row.next())
    }
}

extension Offer: RowRecord {
    /// SQL condition: `offer f` has an acceptance that is not undone.
    static let isAccepted =
        "EXISTS (SELECT 1 FROM acceptance x WHERE x.project = f.project AND x.offer = f.id AND x.undone_at IS NULL)"

    /// Columns of `offer f`.
    static let columns: ColumnList = """
        f.id, f.model, f.threshold, f.group_limit, f.first_prediction, f.last_prediction, \(Terms.columns), f.stamp, \
        f.last_task, f.created_at, (CASE WHEN \(isAccepted) THEN 1 ELSE 0 END)
        """

    init(row: inout Row) throws(StoreError) {
        id = try row.next()
        selection = try Selection(
            model: row.next(), threshold: row.next(), groupLimit: row.next(), firstPrediction: row.next(),
            lastPrediction: row.next())
        terms = try row.next()
        stamp = try row.next()
        lastTask = try row.next()
        createdAt = try row.next()
        isAccepted = try row.next()
    }
}
