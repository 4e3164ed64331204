internal import Consensus
internal import DatasetReader
internal import QuorumCore
internal import Statistics
internal import TableIO

/// A feature derived from one column, scored by how well it alone predicts a class label.
struct TargetFeature: Sendable {
    enum Kind: String, Sendable {
        /// The column's values, with numbers treated as continuous.
        case value
        /// The column's numbers, treated as categories.
        case category
        /// The rank order of the column's numbers. Used only for continuous labels.
        case order
        /// Whether the value is missing.
        case missing
        /// A word of a text, or a part of a name.
        case token

        /// Describes the feature in a statement.
        func description(of column: String, token: Token?) -> Message {
            switch token {
            case .word(let word): return "the word '\(subject: word)' of '\(column)'"
            case .namePart(let position) where position > 0: return "part \(count: position) of '\(column)'"
            case .namePart(let position): return "part \(count: -position) from the end of '\(column)'"
            case nil: return self == .missing ? "whether '\(column)' is missing" : "'\(column)' alone"
            }
        }
    }

    enum Token: Sendable {
        case word(String)
        /// The part of a name at a `NameParts.Part.position`.
        case namePart(Int)

        /// The token in the report's values.
        var reported: String {
            switch self {
            case .word(let word): "the word '\(word)'"
            case .namePart(let position): position > 0 ? "part \(position)" : "part \(-position) from the end"
            }
        }
    }

    let name: String
    let kind: Kind
    /// Whether the feature is numeric. A measurement can legitimately predict most labels, as petal size does for iris
    /// species.
    let isMeasurement: Bool
    /// For a token feature, the word or name part.
    let token: Token?
    let quality: ClassificationMetrics
    let rows: Int
    /// The accuracy of always predicting the majority class.
    let baseline: Double
    /// The weighted F1 of the better of two baselines: the majority class and stratified random guessing.
    let baselineF1: Double

    /// The predictive power score (Wetschoreck 2020): the weighted F1, rescaled so that the baseline is 0 and a perfect
    /// prediction is 1. It is `nil` if the baseline is perfect.
    var power: Double? { baselineF1 < 1 ? max(0, (quality.f1 - baselineF1) / (1 - baselineF1)) : nil }

    private static let minLeakAccuracy = 0.95
    private static let minSuspectMeasurementAccuracy = 0.99

    /// The lower 95 % confidence bound of the accuracy.
    private var accuracyLowerBound: Double {
        ProportionInterval(successes: Double(quality.correct), trials: rows)?.low ?? 0
    }
    /// Whether the feature is almost always right and removes at least half of the baseline's errors.
    var isLeak: Bool { accuracyLowerBound >= Self.minLeakAccuracy && 1 - quality.accuracy <= (1 - baseline) / 2 }

    /// Whether the feature predicts the label well enough for a warning.
    ///
    /// - Parameters:
    ///   - power: The predictive power score at which a column becomes suspicious.
    ///   - others: The features of all columns. A measurement with two others of half its power is one of several
    ///     signs of an easy class, and is judged by its accuracy alone.
    func isSuspect(power: Double, among others: [TargetFeature]) -> Bool {
        let minAccuracy = isMeasurement ? Self.minSuspectMeasurementAccuracy : Self.minLeakAccuracy
        if isLeak || quality.accuracy >= minAccuracy && baseline < 0.9 { return true }
        let own = self.power ?? 0
        guard isMeasurement else { return !quality.nearlyPerfectClasses.isEmpty || own >= power }
        let rivals = others.filter { $0.name != name && $0.isMeasurement && $0.power ?? 0 >= own / 2 }
        return own >= power && Set(rivals.map(\.name)).count < 2
    }

    var description: Message { kind.description(of: name, token: token) }

    /// Sorts the most predictive feature first.
    static func comesBefore(_ a: TargetFeature, _ b: TargetFeature) -> Bool {
        (b.quality.accuracy, b.quality.nmi, a.name, a.kind.rawValue)
            < (a.quality.accuracy, a.quality.nmi, b.name, b.kind.rawValue)
    }
}
