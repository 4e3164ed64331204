import BatchPrediction
import DataMeasures

extension PredictionSummary {
    /// Safe for a terminal, although the lines quote servers and file names.
    var text: String { lines.map(TerminalText.plain).joined(separator: "\n") }
}
