package import QuorumCore

/// The classifier that learns from a project's labels while people give them.
///
/// Its weights are never stored, so there is nothing of a text to erase from it. Its predictions are never shown to
/// annotators, whose labels would otherwise teach it its own errors.
package struct BuiltInModel: Sendable {
    package enum Features: String, Sendable, Codable, CaseIterable {
        case words, embeddings
    }

    package enum Failure: String, Sendable, Codable, CaseIterable {
        /// The embedding model could not be installed, downloaded or run.
        case embeddings
        case crashed
    }

    /// The accuracy on the sample after learning from the first `labels` labels.
    package struct Point: Sendable {
        package let labels: Int
        package let compared: Int
        package let matched: Int
        package let interval: ClosedRange<Double>

        package init(labels: Int, compared: Int, matched: Int, interval: ClosedRange<Double>) {
            (self.labels, self.compared, self.matched, self.interval) = (labels, compared, matched, interval)
        }
    }

    private static let prefix = "built-in@"
    /// It trains again after this share of its labels, unless the project's threshold for retraining is higher.
    private static let growth = 0.15

    /// SQL condition: the built-in model wrote the prediction with this alias.
    static func wrote(_ prediction: String) -> String { "\(prediction).model LIKE '\(prefix)%'" }

    package static func name(of version: Int) -> String { prefix + String(version) }

    static func version(named model: String) -> Int? {
        model.hasPrefix(prefix) ? Int(model.dropFirst(prefix.count)) : nil
    }

    /// Whether predictions under this name are taken for its own.
    package static func isReserved(_ model: String) -> Bool { model.lowercased().hasPrefix(prefix) }

    package let features: Features
    let isRequested: Bool
    let leasedUntil: Timestamp?
    /// What `labels` and `sampleLabels` were when training last began.
    let seenLabels: Int
    let seenSample: Int
    package let failure: Failure?
    /// The latest one whose predictions are complete.
    package let version: Int?
    /// A digest of what that version was computed from.
    package let inputs: String?
    package let trainedAt: Timestamp?
    /// The share of its texts that the current training has read. nil unless one is under way.
    package let progress: Double?
    /// The labels that people have given outside the sample.
    package internal(set) var labels = 0
    var sampleLabels = 0
    var isSampleComplete = false
    var threshold = Retraining.defaultThreshold
    package internal(set) var curve: [Point] = []

    package var name: String? { version.map(Self.name) }

    /// The number of labels that the first training needs.
    static func minLabels(retrainingAfter threshold: Int) -> Int { min(threshold, Retraining.defaultThreshold) }

    /// The number of labels after which it trains next, at the latest.
    package var missingLabels: Int {
        let minLabels = Self.minLabels(retrainingAfter: threshold)
        let step = max(threshold, Int(Self.growth * Double(seenLabels)))
        return max(0, max(minLabels, isRequested ? 0 : seenLabels + step) - labels)
    }

    /// Whether it is training, or is about to.
    package var isBusy: Bool { leasedUntil != nil || isDue }

    var isDue: Bool {
        let newInSample = abs(sampleLabels - seenSample)
        return missingLabels == 0 || version != nil && (newInSample >= threshold || newInSample > 0 && isSampleComplete)
    }
}

extension BuiltInModel.Features: ColumnValue {}
extension BuiltInModel.Failure: ColumnValue {}

extension BuiltInModel: RowRecord {
    /// Columns of `classifier`.
    static let columns: ColumnList =
        "features, is_requested, leased_until, seen_labels, seen_sample, failure, version, inputs, trained_at, progress"

    init(row: inout Row) throws(StoreError) {
        features = try row.next()
        isRequested = try row.next()
        leasedUntil = try row.next()
        seenLabels = try row.next()
        seenSample = try row.next()
        failure = try row.next()
        version = try row.next()
        inputs = try row.next()
        trainedAt = try row.next()
        let recorded: Double? = try row.next()
        progress = leasedUntil == nil ? nil : recorded
    }
}

extension Form {
    /// The questions with one label or rating for each task.
    package var singleLabelQuestions: [QuestionSettings] {
        questions.filter { question in
            let isChoice = question.kind == .classification && question.options.isEmpty
            return question.isVoted && !question.isRetired && question.each == nil
                && (isChoice || question.kind == .pairwise || question.kind == .rating)
        }
    }

    package var textFields: [FormField] { fields.filter { !$0.type.isFile } }
}
