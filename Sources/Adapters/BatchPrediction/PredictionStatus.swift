/// Where a run reports its progress and its warnings.
package protocol PredictionStatus: Sendable {
    /// - Parameter fraction: The share of the work that is done, from 0 to 1.
    func show(_ text: String, fraction: Double)

    /// Reports a line that stays visible. A warning goes through `warn`, so that summaries and caption jobs get it too.
    func print(_ line: String)

    func warn(_ warning: PredictionWarning)
}

extension PredictionStatus {
    package func warn(_ warning: PredictionWarning) {
        // The summary lists the recordings without speech, of which a folder of clips can have thousands.
        if warning.code != .noSpeech { print("warning: " + warning.text) }
    }
}
