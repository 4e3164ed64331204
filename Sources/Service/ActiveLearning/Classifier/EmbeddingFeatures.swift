internal import CoreAlgorithms
internal import Foundation
internal import LabelModels
internal import LabelStore
internal import ModelRuntime
internal import QuorumCore
internal import SemanticSimilarity
internal import ServiceRecords
internal import VectorSources

/// The embedding model that the built-in classifier can use.
package enum ClassifierEmbeddings {
    static let name = "sentence-transformers/paraphrase-multilingual-MiniLM-L12-v2"
    static let dimension = 384
    /// In larger projects, embedding all texts takes hours, so words are the default.
    package static let maxDefaultTasks = 50_000

    /// The command that installs what it needs, or nil if nothing is missing.
    package static func installCommand() async throws -> String? {
        try await PythonModel.commandToInstall(["sentence_transformers"])
    }
}

/// Embeddings less their mean. They are stored with their tasks, as one byte for each number, so each text is embedded
/// once and erasure reaches it.
struct EmbeddingFeatures: TextFeatures {
    private let model: LocalModel
    private let store: ModelStore
    private let data: TrainingData
    private let progress: TrainingProgress
    private var mean: [Float]

    /// - Parameter tasks: Those whose mean is subtracted.
    init(of tasks: [TaskTexts], for data: TrainingData, in store: ModelStore, progress: TrainingProgress) async throws {
        (self.store, self.data, self.progress) = (store, data, progress)
        model = try LocalModel(ClassifierEmbeddings.name, threads: 1)
        mean = Array(repeating: 0, count: ClassifierEmbeddings.dimension * TaskTexts.partCount(of: data.project.form))
        for vector in try await vectors(of: tasks) {
            for index in mean.indices { mean[index] += vector[index] / Float(tasks.count) }
        }
    }

    var dimension: Int { mean.count }

    func inputs(of tasks: [TaskTexts]) async throws -> [[LinearInput]] {
        try await vectors(of: tasks).map { vector in
            Self.normalised(zip(vector, mean).map(-)).enumerated().map { LinearInput(index: Int32($0), value: $1) }
        }
    }

    private func vectors(of tasks: [TaskTexts]) async throws -> [[Float]] {
        let stamps = Dictionary(uniqueKeysWithValues: tasks.map { ($0.task, Self.stamp(of: $0)) })
        var encoded = try await store.vectors(of: stamps)
        let missing = tasks.filter { encoded[$0.task] == nil }
        for block in missing.indices.blocks(of: model.batchSize) {
            // The model takes no blank text.
            let texts = missing[block].flatMap(\.parts).map { $0.allSatisfy(\.isWhitespace) ? "." : $0 }
            var vectors = try await model.vectors(of: texts).makeIterator()
            var new: [TaskID: (stamp: String, vector: String)] = [:]
            for task in missing[block] {
                let vector = Data(task.parts.flatMap { _ in Self.bytes(of: vectors.next() ?? []) })
                    .base64EncodedString()
                (new[task.task], encoded[task.task]) = ((Self.stamp(of: task), vector), vector)
            }
            try await store.store(new, for: data)
            try await progress.finish(Array(new.keys))
        }
        return try tasks.map { task in
            guard let bytes = encoded[task.task].flatMap({ Data(base64Encoded: $0) }), bytes.count == dimension else {
                throw StoreError(.corrupt, "The embedding of task \(task.task) has the wrong length.")
            }
            return bytes.indices.blocks(of: ClassifierEmbeddings.dimension).flatMap { part in
                Self.normalised(bytes[part].map { Float(Int8(bitPattern: $0)) })
            }
        }
    }

    private static func stamp(of task: TaskTexts) -> String {
        let hash = task.parts.reduce(UInt64(0)) { seed, text in
            Array(text.utf8).withUnsafeBytes { ByteHash.hash($0, seed: seed) }
        }
        return String(hash, radix: 16)
    }

    private static func bytes(of vector: [Float]) -> [UInt8] {
        let largest = max(vector.map(abs).max() ?? 0, .leastNormalMagnitude)
        return vector.map { UInt8(bitPattern: $0.isFinite ? Int8((127 * ($0 / largest)).rounded()) : 0) }
    }

    private static func normalised(_ vector: [Float]) -> [Float] {
        let length = vector.reduce(0) { $0 + $1 * $1 }.squareRoot()
        return length > 0 ? vector.map { $0 / length } : vector
    }
}
