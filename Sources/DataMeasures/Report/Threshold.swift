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

    init(_ name: String, _ defaultValue: Double, _ meaning: String, within range: ClosedRange<Double>? = nil) {
        self.name = name
        self.defaultValue = defaultValue
        self.meaning = meaning
        self.range = range
    }
}
