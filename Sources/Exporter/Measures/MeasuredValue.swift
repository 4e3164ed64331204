/// One measurement, as reported in the dataset card and the Croissant file.
struct MeasuredValue: Sendable {
    enum Kind: Sendable {
        case coefficient
        /// A number of examples out of a total.
        case count(of: Int)
        case seconds
        case decibels
    }

    /// An identifier, named after the `quorum measure` check that reports the same value.
    let name: String
    let title: String
    let value: Double
    let kind: Kind
    /// The 95 % confidence interval. For a count, it is the interval of the proportion.
    let interval: ClosedRange<Double>?
    /// How the value was computed.
    let method: String

    /// Whether a count is zero, as it should be; nil for other kinds.
    var passes: Bool? {
        if case .count = kind { value == 0 } else { nil }
    }
}

/// All measurements of an export.
struct MeasuredValues: Sendable {
    var values: [MeasuredValue] = []
    /// Example counts per label and split, most frequent first. Empty unless each answer is one label or number.
    var labels: [(label: String, counts: SplitCounts)] = []
    /// Whether agreement includes the votes on the tasks that the version leaves out.
    var countsUnsettledTasks = false
    /// Whether the agreement coefficients are left out, because the rows were chosen by their labels.
    var omitsAgreement = false
}
