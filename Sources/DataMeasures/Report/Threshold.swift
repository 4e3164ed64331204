/// A configurable limit at which a check warns or fails.
///
/// `Measures.thresholds` lists them all, and a thresholds file can override their defaults. Sample sizes and limits
/// that are part of a method's definition, such as Krippendorff's reliability levels, are constants in the checks.
public struct Threshold: Sendable, Equatable {
    /// The check's id and the limited quantity, for example `drift.columns.psi_fail`.
    public let name: String
    public let defaultValue: Double
    /// A description of the limit and the reason for its default.
    public let meaning: String
    /// The valid values, or `nil` if any number is valid.
    public let range: ClosedRange<Double>?

    /// Whether a settings file can give it another value for one column.
    let isPerColumn: Bool

    init(
        _ name: String, _ defaultValue: Double, _ meaning: String, within range: ClosedRange<Double>? = nil,
        isPerColumn: Bool = false
    ) {
        self.name = name
        self.defaultValue = defaultValue
        self.meaning = meaning + (isPerColumn ? "; can be set for one column" : "")
        self.range = range
        self.isPerColumn = isPerColumn
    }

    /// The key of its override for one column, or for all.
    func key(column: String?) -> String { column.map { "\(name)[\($0)]" } ?? name }

    func value(in overrides: [String: Double], column: String? = nil) -> Double {
        overrides[key(column: column)] ?? overrides[name] ?? defaultValue
    }
}
