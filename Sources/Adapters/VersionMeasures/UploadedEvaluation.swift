import AudioMeasures
package import DataMeasures
import DatasetReader
import DurableFiles
import Foundation
package import LabelServices
import QuorumCore
import TableIO

/// A comparison of models that was asked for through the API, in the folder that the server has prepared.
package struct UploadedEvaluation {
    private let folder: EvaluationFolder
    private let request: EvaluationRequest

    package init(in folder: EvaluationFolder) throws {
        self.folder = folder
        request = try JSONDecoder().decode(
            EvaluationRequest.self, from: Data(contentsOf: URL(filePath: folder.request)))
    }

    /// Rewrites the uploaded tables as plain Parquet files. Call this first.
    package func read() throws {
        let names = try request.filename.map(unpack) ?? []
        guard (1...EvaluationRequest.maxModels).contains(Set(names + request.models).count) else {
            throw CommandFailure(
                "usage", explanation: "Choose from 1 to \(EvaluationRequest.maxModels) models or files.")
        }
        for (number, name) in names.enumerated() {
            try DatasetFiles.read("\(folder.unpacked)/\(name)").writeParquet(to: folder.table(number), classLabels: nil)
        }
        try JSONEncoder().encode(names).write(to: URL(filePath: folder.names))
    }

    /// The models whose predictions the project has to supply.
    package func storedModels() throws -> [String] {
        let files = try fileNames()
        return request.models.filter { !files.contains($0) }
    }

    /// Scores the files and the version's models, and writes the result to the folder.
    package func score(on input: Dataset, of version: EvaluatedVersion, recordings: StoredRecordings?) throws {
        guard input.splits.contains(where: { $0.name == Split.test.rawValue }) else {
            throw CommandFailure("usage", explanation: "This version has no test split; freeze one that has.")
        }
        let uploaded = try fileNames().enumerated().map { number, name in
            ModelPredictions(
                try DatasetFiles.read(folder.table(number)), origin: name, model: name,
                column: request.predictionColumn)
        }
        func rank(_ model: ModelPredictions) -> Int { request.models.firstIndex(of: model.origin) ?? .max }
        let models = (version.held + uploaded).sorted { rank($0) < rank($1) }
        var options = EvaluationOptions()
        options.slices = request.slices
        options.ignoresGroups = request.ignoresGroups
        options.question = request.question
        options.kind = request.kind.flatMap { .init(rawValue: $0.rawValue) }
        options.missing = .init(rawValue: request.missing.rawValue) ?? .refuse
        let audio: any AudioReading = recordings ?? AudioFileReader()
        let settings = MeasureSettings(
            threads: Processors.count, exampleLimit: 5, audio: audio)
        let evaluation = try version.evaluate(models, on: input, options: options, settings: settings)
        try recordings?.checkComplete()
        try AtomicFile.write(evaluation.json(), to: folder.result)
    }

    private func fileNames() throws -> [String] {
        try JSONDecoder().decode([String].self, from: Data(contentsOf: URL(filePath: folder.names)))
    }

    private func unpack(_ filename: String) throws -> [String] {
        try FileManager.default.createDirectory(atPath: folder.unpacked, withIntermediateDirectories: false)
        guard Archive.fileExtension(of: filename) != nil else {
            try FileManager.default.moveItem(atPath: folder.upload, toPath: "\(folder.unpacked)/\(filename)")
            return [filename]
        }
        var allowance = Archive.Allowance()
        allowance.add(packedBytes: Int64(try FileHandle(forReadingFrom: URL(filePath: folder.upload)).seekToEnd()))
        return try Archive.unpack(folder.upload, into: folder.unpacked, &allowance)
    }
}
