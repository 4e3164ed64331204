internal import LabelModels

/// A `LabelModel` that has learned from as many rows as it needs to judge the labels, if any number is enough.
///
/// The model starts with a sample. While it is too weak, but near enough and improving, the sample grows.
struct TrainedLabelModel {
    /// Where one class dominates, a model is sure of most rows without having learned anything.
    private static let minSkill = 0.1
    private static let minAuditedRows = 10_000
    private static let growthFactor = 4
    /// A first model with less of the required strength is not trained on more rows.
    private static let minPromisingStrength = 0.5

    let model: LabelModel
    /// Covers a sample of the rows, until `auditAllRows` is called.
    private(set) var audit: LabelAudit
    let trainingRowCount: Int
    /// Whether more rows might have made the model adequate, but would have taken too long.
    private(set) var wasStoppedByLimit = false

    private let models: FoldModels
    private let auditedRowCount: Int
    private let rowCount: Int
    private let minSensitivity: Double

    /// Fails if there is nothing to learn from.
    init?(_ model: LabelModel, for labeled: LabeledRows, in data: MeasuredData) {
        guard let train = model.trainer(for: labeled, in: data) else { return nil }
        let (rows, classes) = (labeled.rows.count, labeled.labels.count)
        let maxSize = min(rows, max(1, data[CrossValidatedLabels.maxPredictions] / model.costOfRow(classes: classes)))
        let usualSize = data.settings.isThorough ? rows : min(rows, model.usualTrainingRows(classes: classes))
        var size = min(usualSize, maxSize)
        self.init(model, train, size: size, labeled.folds, data)
        var isPromising = size < usualSize || strength >= Self.minPromisingStrength
        while !isAdequate, isPromising, size < maxSize {
            let before = strength
            size = min(size * Self.growthFactor, maxSize)
            self = Self(model, train, size: size, labeled.folds, data)
            // Gains shrink, so all further rows are taken to add at most twice the last gain.
            isPromising = strength + 2 * (strength - before) >= 1
        }
        wasStoppedByLimit = !isAdequate && isPromising && size < rows
    }

    private init(
        _ model: LabelModel, _ train: (TrainingSample) -> FoldModels, size: Int, _ folds: Folds, _ data: MeasuredData
    ) {
        let sample = TrainingSample(of: folds, size: size)
        (self.model, models, trainingRowCount) = (model, train(sample), sample.rows.count)
        (rowCount, minSensitivity) = (folds.rows.count, data[CrossValidatedLabels.minSensitivity])
        auditedRowCount = min(rowCount, max(size, Self.minAuditedRows))
        audit = LabelAudit(models.logits(ofFirst: auditedRowCount), sampleSize: auditedRowCount)
    }

    /// Whether the model is good enough to judge the labels.
    var isAdequate: Bool { audit.skill >= Self.minSkill && audit.sensitivity >= minSensitivity }

    /// The smaller of the shares that the model has of the required skill and sensitivity.
    private var strength: Double { min(audit.skill / Self.minSkill, audit.sensitivity / max(minSensitivity, 1e-9)) }

    mutating func auditAllRows() {
        guard auditedRowCount < rowCount else { return }
        audit = LabelAudit(models.logits(ofFirst: rowCount), sampleSize: auditedRowCount)
    }
}
