internal import DatasetReader
internal import QuorumCore
internal import Statistics
internal import TableIO

/// A feature derived from one column, scored by how well it alone predicts a continuous label.
struct RegressionFeature: Sendable {
    let name: String
    let kind: TargetFeature.Kind
    /// For a token feature, the name part.
    let token: TargetFeature.Token?
    /// The mean absolute error, or `nil` for an order feature, which predicts only ranks.
    let error: Double?
    /// The mean absolute error of always predicting the median.
    let baseline: Double?
    /// The predictive power score (Wetschoreck 2020): the fraction of the baseline error that the feature removes.
    /// Order features use ranks. It is `nil` if the baseline error is zero.
    let power: Double?
    /// The 95 % interval of `power`, from the large-sample standard error of a ratio of means.
    let interval: (low: Double, high: Double)?

    private static let minLeakPower = 0.95

    init(
        _ name: String, _ kind: TargetFeature.Kind, token: TargetFeature.Token? = nil, _ predictions: [Double],
        _ validation: RegressionCrossValidation
    ) {
        self.name = name
        self.kind = kind
        self.token = token
        let labels = validation.targets
        let size = Double(labels.count)
        let median = Quantile.of(sorted: labels.sorted(), 0.5)
        let errors = zip(predictions, labels).map { ($0 - $1).magnitude }
        let baselineErrors = labels.map { ($0 - median).magnitude }
        let baselineError = baselineErrors.reduce(0, +) / size
        let ratio = errors.reduce(0, +) / size / baselineError
        error = validation.unscaled(errors.reduce(0, +) / size)
        baseline = validation.unscaled(baselineError)
        let squares = zip(errors, baselineErrors).reduce(0.0) { sum, pair in
            let residual = pair.0 - ratio * pair.1
            return sum + residual * residual
        }
        let margin = Normal.z95 * (squares / size / (size - 1)).squareRoot() / baselineError
        power = ratio.isFinite ? max(0, 1 - ratio) : nil
        interval =
            ratio.isFinite && margin.isFinite
            ? (min(max(0, 1 - ratio - margin), 1), min(max(0, 1 - ratio + margin), 1)) : nil
    }

    private init(_ name: String, _ order: Monotonicity) {
        self.name = name
        kind = .order
        token = nil
        error = nil
        baseline = nil
        power = order.power
        interval = (order.low, order.high)
    }

    var isLeak: Bool { (interval?.low ?? 0) >= Self.minLeakPower }

    var description: Message { kind.description(of: name, token: token) }

    /// Sorts the most predictive feature first.
    static func comesBefore(_ a: RegressionFeature, _ b: RegressionFeature) -> Bool {
        (b.power ?? -1, a.name, a.kind.rawValue) < (a.power ?? -1, b.name, b.kind.rawValue)
    }

    /// Derives and scores the features of a column on the rows that `validation` covers.
    ///
    /// - Parameters:
    ///   - isText: Whether this is the dataset's text column, which yields no features.
    ///   - isRecording: Whether the column holds audio paths, of which only the file name is used.
    static func of(
        _ column: Column, _ rows: [Int], _ validation: RegressionCrossValidation, isText: Bool, isRecording: Bool
    ) -> [RegressionFeature] {
        guard !isText else { return [] }
        func feature(_ kind: TargetFeature.Kind, token: TargetFeature.Token? = nil, _ predictions: [Double])
            -> RegressionFeature
        {
            RegressionFeature(column.name, kind, token: token, predictions, validation)
        }
        func missing(_ isMissing: [Bool]) -> [RegressionFeature] {
            guard isMissing.contains(true) else { return [] }
            return [feature(.missing, validation.predictions(values: isMissing.map { $0 ? 1 : 0 }, count: 2))]
        }
        let cells = column.rows(rows)
        if let numbers = cells.asNumbers() {
            let byTree = feature(.value, validation.predictions(numbers: numbers))
            let byValue = NumericCategories(numbers).map {
                feature(.category, validation.predictions(values: $0.codes, count: $0.count))
            }
            let order = Monotonicity(numbers, labels: validation.targets).map { RegressionFeature(column.name, $0) }
            return [byTree] + missing(numbers.map(\.isNaN))
                + [byValue].compactMap { $0 }.filter { ($0.power ?? 0) > (byTree.power ?? 0) }
                + [order].compactMap { $0 }.filter(\.isLeak)
        }
        let codes = ValueCodes([cells])
        let features =
            [feature(.value, validation.predictions(values: codes.codes[0], count: codes.count))]
            + missing(codes.codes[0].map { $0 < 0 })
        // Split names into parts only if over a quarter of the values are distinct.
        guard case .utf8(let text) = cells.storage, codes.count * 4 > rows.count, NameParts.areNames(text) else {
            return features
        }
        let parts = NameParts.of(text, fileNameOnly: isRecording).map { part in
            feature(
                .token, token: .namePart(part.position), validation.predictions(values: part.values, count: part.count))
        }
        return features + [parts.min(by: comesBefore)].compactMap { $0 }
    }
}
