internal import DatasetReader
internal import Statistics
internal import TableIO

/// Derives features from columns and scores how well each alone predicts the class label, to detect label leakage.
struct TargetFeatureExtractor: Sendable {
    private let rows: [Int]
    private let validation: ClassificationCrossValidation
    private let baseline: Double
    private let baselineF1: Double
    private let texts: TextSample?

    /// - Parameters:
    ///   - rows: The rows that `validation` covers.
    ///   - texts: An already tokenised sample of the text column. Pass it only if `rows` covers the whole split.
    init(_ rows: [Int], _ validation: ClassificationCrossValidation, texts: TextSample?) {
        self.rows = rows
        self.texts = texts
        self.validation = validation
        var counts = [Int](repeating: 0, count: validation.classes)
        for label in validation.labels { counts[label] += 1 }
        let shares = counts.map { Double($0) / Double(rows.count) }
        baseline = shares.max()!
        // The weighted F1 of predicting the majority class or of stratified guessing, whichever is higher.
        baselineF1 = max(2 * baseline * baseline / (1 + baseline), shares.sorted().reduce(0) { $0 + $1 * $1 })
    }

    /// Scores a column's values, its missingness and its most predictive token: a word, or a part of a path or id.
    ///
    /// - Parameters:
    ///   - isText: Whether this is the dataset's text column, which yields only single-token features.
    ///   - isRecording: Whether the column holds audio paths. Only the file name is used, because audio datasets often
    ///     have one directory per label.
    func features(of column: Column, isText: Bool, isRecording: Bool) -> [TargetFeature] {
        let cells = column.rows(rows)
        if let numbers = cells.asNumbers() {
            guard !isText else { return [] }
            let category = self.category(column.name, numbers)
            // A split often parts only one class from the rest, so without categories many classes need a deeper tree.
            let depth = category == nil ? min(max(5, validation.classes), 40) : 5
            let basic = features(
                column, validation.predictions(numbers: numbers, maxDepth: depth), numbers.map(\.isNaN),
                areMeasurements: true)
            guard let category, category.quality.correct > basic[0].quality.correct else {
                return basic
            }
            return basic + [category]
        }
        let codes = ValueCodes([cells])
        let byValue = validation.predictions(values: codes.codes[0], count: codes.count)
        let basic = isText ? [] : features(column, byValue, codes.codes[0].map { $0 < 0 })
        // Look for tokens only in the text column and in columns where over a quarter of the values are distinct.
        guard case .utf8(let text) = cells.storage, isText || codes.count * 4 > rows.count else { return basic }
        let sample = isText ? texts : nil
        return basic + [token(column.name, cells, text, sample, isRecording: isRecording)].compactMap { $0 }
    }

    private func features(
        _ column: Column, _ byValue: Predictions, _ isMissing: [Bool], areMeasurements: Bool = false
    ) -> [TargetFeature] {
        let value = feature(column.name, .value, isMeasurement: areMeasurements, byValue)
        guard isMissing.contains(true) else { return [value] }
        return [
            value, feature(column.name, .missing, validation.predictions(numbers: isMissing.map { $0 ? 1 : 0 })),
        ]
    }

    private func category(_ name: String, _ numbers: [Double]) -> TargetFeature? {
        NumericCategories(numbers).map {
            feature(
                name, .category, isMeasurement: true, validation.predictions(values: $0.codes, count: $0.count))
        }
    }

    private func feature(
        _ name: String, _ kind: TargetFeature.Kind, isMeasurement: Bool = false, token: TargetFeature.Token? = nil,
        _ predictions: Predictions
    ) -> TargetFeature {
        TargetFeature(
            name: name, kind: kind, isMeasurement: isMeasurement, token: token,
            quality: ClassificationMetrics(labels: validation.labels, predictions),
            rows: rows.count, baseline: baseline, baselineF1: baselineF1)
    }

    /// Returns the name part or word that best predicts the label.
    private func token(
        _ name: String, _ cells: Column, _ text: UTF8Column, _ sample: TextSample?, isRecording: Bool
    ) -> TargetFeature? {
        let found: [TargetFeature]
        if NameParts.areNames(text) {
            found = NameParts.of(text, fileNameOnly: isRecording).map { part in
                feature(
                    name, .token, token: .namePart(part.position),
                    validation.predictions(values: part.values, count: part.count))
            }
        } else {
            let words = PredictiveWords.of(cells, sample, labels: validation.labels, classes: validation.classes)
            found = words.map { word in
                feature(
                    name, .token, token: .word(word.text), validation.predictions(numbers: word.presence))
            }
        }
        return found.min(by: TargetFeature.comesBefore)
    }
}
