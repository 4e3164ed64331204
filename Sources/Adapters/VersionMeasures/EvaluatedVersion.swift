package import DataMeasures
import DatasetReader
import Exporter
package import LabelStore
package import QuorumCore
package import ServiceRecords
import TableIO

/// What a project adds to the evaluation of a version: its models' predictions, and the details of each example.
package struct EvaluatedVersion {
    /// The predictions of the models that were asked for, in that order.
    package private(set) var held: [ModelPredictions] = []
    private let examples: [ExampleDetails]
    private let glossary: [String]

    /// The task of each example, by its ID.
    package var tasks: [String: TaskID] { Dictionary(examples.map { ($0.key, $0.task) }) { first, _ in first } }

    package static func load(_ version: DatasetVersion, models: [String], from store: LabelStore) async throws -> Self {
        var loaded = Self(
            examples: try await ExampleDetails.load(version, of: store.versions.project(of: version.id), from: store),
            glossary: try await store.projects.transcriptionAids(of: version.project).glossary)
        if !models.isEmpty { try await checkLabels(of: version, in: store) }
        for model in models {
            let answers = try await store.versions.predictions(by: model, for: version)
            loaded.held.append(try loaded.predictions(answers, by: model))
        }
        return loaded
    }

    package func evaluate(
        _ predictions: [ModelPredictions], on input: Dataset, options: EvaluationOptions, settings: MeasureSettings
    ) throws -> Evaluation {
        var options = options
        options.testOrigin = input.testOrigin
        if options.terms.isEmpty { options.terms = glossary }
        for example in examples {
            options.details[example.key] = .init(
                otherID: example.item, fields: example.fields, isPredicted: example.isAccepted)
        }
        return try Evaluation(input, predictions: predictions, options: options, settings: settings)
    }

    /// Renaming a label changes predictions but no version, so right answers would count as wrong.
    private static func checkLabels(of version: DatasetVersion, in store: LabelStore) async throws {
        let current = try await store.projects.project(version.project).form
        let areKept = try await store.versions.project(of: version.id).questions.allSatisfy {
            Set($0.labels).isSubset(of: current[question: $0.name]?.labels ?? [])
        }
        guard !areKept else { return }
        throw CommandFailure(
            "refused",
            explanation: "The labels have changed since \(version.name); freeze a new version to compare these models.")
    }

    /// Returns a model's answers to tasks as predictions for the version's examples.
    func predictions(_ answers: [TaskID: String], by model: String) throws -> ModelPredictions {
        let rows = examples.compactMap { example in answers[example.task].map { (id: example.key, answer: $0) } }
        guard !rows.isEmpty else {
            throw CommandFailure(
                "not_found", explanation: "\"\(model)\" has predicted nothing in this version; check its name.")
        }
        let table = Table(columns: [
            Column(name: "id", storage: .utf8(UTF8Column(rows.map(\.id)))),
            Column(name: "prediction", storage: .utf8(UTF8Column(rows.map(\.answer)))),
        ])
        return ModelPredictions(table, origin: model, model: model)
    }
}
