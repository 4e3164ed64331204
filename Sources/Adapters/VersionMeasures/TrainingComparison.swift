import AudioMeasures
package import DataMeasures
import DatasetReader
import Foundation
package import QuorumCore

/// The transcripts that a speech model made of a version's test split, before and after its training.
package struct TrainingComparison {
    private let before: [TaskID: String]
    private let after: [TaskID: String]
    private let question: String?

    /// `before` and `after` are the paths of what `quorum predict --training-test` wrote.
    package init(before: String, after: String, question: String?) throws {
        self.before = try Self.transcripts(at: before)
        self.after = try Self.transcripts(at: after)
        self.question = question
    }

    package func score(on input: Dataset, of version: EvaluatedVersion, recordings: StoredRecordings?) throws
        -> TrainingResult
    {
        var options = EvaluationOptions()
        options.kind = .text
        options.question = question
        // Clips that are too long for Whisper have no transcript.
        options.missing = .skip
        let audio: any AudioReading = recordings ?? AudioFileReader()
        let settings = MeasureSettings(threads: 1, exampleLimit: 5, audio: audio)
        let models = try [version.predictions(before, by: "base"), version.predictions(after, by: "trained")]
        let evaluation = try version.evaluate(models, on: input, options: options, settings: settings)
        try recordings?.checkComplete()
        return evaluation.trainingResult(tasks: version.tasks)
    }

    private static func transcripts(at path: String) throws -> [TaskID: String] {
        var transcripts: [TaskID: String] = [:]
        for line in try Data(contentsOf: URL(filePath: path)).split(separator: UInt8(ascii: "\n")) {
            let row = JSONTree(String(decoding: line, as: UTF8.self))
            guard let task = row?["id"]?.text.flatMap({ Int64($0) }), let text = row?["label"]?.text else {
                throw CocoaError(.fileReadCorruptFile)
            }
            transcripts[TaskID(task)] = text
        }
        return transcripts
    }
}
