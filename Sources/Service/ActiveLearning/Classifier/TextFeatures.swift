internal import Consensus
internal import LabelModels
internal import LabelStore
internal import QuorumCore
internal import SemanticSimilarity
internal import TextSimilarity

/// The texts of a task that the classifier reads. Each has features of its own, so that it can tell two replies apart.
struct TaskTexts: Sendable {
    /// Further fields are joined to the last of these.
    private static let maxParts = 4
    private static let maxBytes = 4000

    let task: TaskID
    let parts: [String]

    static func partCount(of form: Form) -> Int { min(form.textFields.count, maxParts) }

    init(_ task: TaskID, _ fields: TaskFields, of form: Form) {
        let texts = form.textFields.map { field in
            let values =
                field.hasElements ? fields.elements(of: field.name) : [fields.values[field.name]].compactMap(\.self)
            return values.compactMap { TaskFields.text(of: $0) ?? $0.answer }.joined(separator: "\n")
        }
        let count = Self.partCount(of: form)
        self.task = task
        parts = (texts.prefix(count - 1) + [texts.dropFirst(count - 1).joined(separator: "\n")]).map {
            String(decoding: $0.utf8.prefix(Self.maxBytes / count), as: UTF8.self)
        }
    }
}

/// Turns tasks into the classifier's inputs.
protocol TextFeatures: Sendable {
    var dimension: Int { get }

    /// A vector for each task, with a length of about 1.
    func inputs(of tasks: [TaskTexts]) async throws -> [[LinearInput]]
}

/// TF-IDF of words and pairs of words.
struct WordFeatures: TextFeatures {
    private let weights: TermWeights
    let dimension: Int

    /// - Parameter tasks: Those whose words make the vocabulary.
    init(of tasks: [TaskTexts], parts: Int, maxDimension: Int) {
        weights = TermWeights(of: PackedTexts(strings: tasks.flatMap(\.parts)), maxDimension: maxDimension / parts)
        dimension = weights.dimension * parts
    }

    func inputs(of tasks: [TaskTexts]) -> [[LinearInput]] {
        var vectors = weights.vectors(of: PackedTexts(strings: tasks.flatMap(\.parts))).makeIterator()
        return tasks.map { task in
            let scale = 1 / Float(task.parts.count).squareRoot()
            return task.parts.indices.flatMap { part in
                (vectors.next() ?? []).map {
                    LinearInput(index: $0.index + Int32(part * weights.dimension), value: $0.weight * scale)
                }
            }
        }
    }
}
