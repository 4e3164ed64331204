import AudioMeasures
package import DataMeasures
import DatasetReader
package import QuorumCore

/// The transcripts that a speech model made of a version's test split, before and after its training.
package struct TrainingComparison {
    private let models: [ModelPredictions]
    private let question: String?

    /// `before` and `after` are the paths of the transcripts.
    package init(before: String, after: String, question: String?) throws {
        models = try [before, after].map { try ModelPredictions(path: $0, column: "prediction") }
        self.question = question
    }

    package func score(on input: MeasureInput, of version: EvaluatedVersion, recordings: StoredRecordings?) throws
        -> TrainingResult
    {
        var options = EvaluationOptions()
        options.kind = .text
        options.question = question
        // Clips that are too long for Whisper have no transcript.
        options.missing = .skip
        let audio: any AudioReading = recordings ?? AudioFileReader()
        let settings = MeasureSettings(threads: 1, exampleLimit: 5, audio: audio)
        let evaluation = try version.evaluate(models, on: input, options: options, settings: settings)
        try recordings?.checkComplete()
        return evaluation.trainingResult(tasks: version.tasks)
    }
}
