/// The size above which a search would take over a minute on two cores, and so runs only in part.
///
/// `--thorough` lifts every limit. A limit is also a threshold, so that a thresholds file can change one alone.
struct SearchLimit {
    let threshold: Threshold

    /// - Parameters:
    ///   - name: The check's id and the limited quantity, starting with `max_`, such as `labels.errors.max_rows`.
    ///   - quantity: What is counted, such as "rows of all splits".
    init(_ name: String, _ defaultValue: Int, _ quantity: String) {
        threshold = Threshold(
            name, Double(defaultValue), "\(quantity) above which the search is complete only with --thorough",
            within: 1...1e18)
    }
}

extension MeasurementContext {
    /// The value of a limit in this run.
    subscript(_ limit: SearchLimit) -> Int { settings.isThorough ? .max : Int(self[limit.threshold]) }
}
