/// Where a run reports its progress and its warnings.
package protocol PredictionStatus: Sendable {
    /// - Parameter fraction: The share of the work that is done, from 0 to 1.
    func show(_ text: String, fraction: Double)

    /// Reports a line that stays visible.
    func print(_ line: String)
}
