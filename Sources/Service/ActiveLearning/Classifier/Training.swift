internal import Consensus
internal import CoreAlgorithms
internal import LabelModels
internal import LabelServices
package import LabelStore
internal import QuorumCore
internal import SemanticSimilarity
internal import ServiceRecords

/// One attempt at training the built-in model. It measures the learning curve and, if anything has changed, writes the
/// predictions of a new version.
///
/// - Complexity: Linear in the labels and the waiting tasks. The texts of the latter are read a page at a time.
package struct Training {
    private static let maxExamples = 100_000
    /// The vocabulary comes from this many labeled texts, and as many others.
    private static let maxVocabularyTexts = 20_000
    private static let maxEmbeddingsForMean = 1000
    /// 256 MB.
    private static let maxWeights = 1 << 26
    /// Each point of the curve has this share of the next one's labels.
    private static let curveStep = 0.72
    private static let minCurveLabels = 50
    private static let maxCurvePoints = 12

    private let store: ModelStore
    private let data: TrainingData
    private let progress: TrainingProgress

    package static func run(_ claim: TrainingClaim, in store: ModelStore) async throws {
        try await Training(claim, on: store.trainingData(for: claim, maxExamples: maxExamples), in: store).run()
    }

    private init(_ claim: TrainingClaim, on data: TrainingData, in store: ModelStore) {
        (self.store, self.data) = (store, data)
        let targets = data.digest == data.model.inputs ? [] : data.targets
        let tasks = data.examples.map(\.task) + targets + data.sample.measurable.map(\.task)
        progress = TrainingProgress(of: claim, reading: Set(tasks), in: store)
    }

    private func run() async throws {
        let features = try await features()
        let labels = Dictionary(uniqueKeysWithValues: data.examples.map { ($0.task, $0.label) })
        var examples = FormClassifier.Examples(dimension: features.dimension)
        try await forEachPage(of: data.examples.map(\.task), features) { tasks, inputs in
            examples.inputs += inputs
            examples.answers += tasks.map { data.project.form.values(in: labels[$0] ?? "") }
        }
        guard let model = FormClassifier(examples, count: examples.inputs.count, in: data.project) else { return }
        let isNewVersion = data.digest != data.model.inputs
        if isNewVersion {
            try await forEachPage(of: data.targets, features) { tasks, inputs in
                try await store.store(zip(tasks, inputs).compactMap(model.prediction), for: data, at: .now)
            }
        }
        let curve = try await curve(of: examples, endingWith: model, features)
        try await store.finishTraining(data, curve: curve, isNewVersion: isNewVersion, at: .now)
        if isNewVersion { try await store.removeOutdatedPredictions(after: data) }
    }

    private func features() async throws -> any TextFeatures {
        let (form, labeled) = (data.project.form, data.examples.map(\.task))
        switch data.model.features {
        case .embeddings:
            let tasks = try await texts(of: Self.spread(Self.maxEmbeddingsForMean, over: labeled))
            return try await EmbeddingFeatures(of: tasks, for: data, in: store, progress: progress)
        case .words:
            let tasks = [labeled, data.targets].flatMap { Self.spread(Self.maxVocabularyTexts, over: $0) }
            // The classifier keeps its weights in blocks of eight classes.
            let classes = form.singleLabelQuestions.reduce(8) { $0 + $1.schema.choices + 8 }
            return WordFeatures(
                of: try await texts(of: tasks), parts: TaskTexts.partCount(of: form),
                maxDimension: Self.maxWeights / classes)
        }
    }

    /// The accuracy of models that learn from ever more of the labels, all on the same tasks of the sample.
    private func curve(
        of examples: FormClassifier.Examples, endingWith last: FormClassifier, _ features: any TextFeatures
    ) async throws -> [BuiltInModel.Point] {
        let (total, question) = (examples.inputs.count, data.project.question)
        let members = Dictionary(uniqueKeysWithValues: data.sample.measurable.map { ($0.task, $0) })
        guard members.count >= RandomSample.minLabels else { return [] }
        var sample: [(task: TaskID, input: [LinearInput])] = []
        try await forEachPage(of: members.keys.sorted(), features) { tasks, inputs in
            sample += zip(tasks, inputs).map { (task: $0, input: $1) }
        }
        let sizes = sequence(first: total) { Int(Double($0) * Self.curveStep) }.prefix(Self.maxCurvePoints)
        return sizes.filter { $0 == total || $0 >= Self.minCurveLabels }.compactMap { size in
            guard let model = size == total ? last : FormClassifier(examples, count: size, in: data.project) else {
                return nil
            }
            var accuracy = SampleAccuracy()
            for (task, input) in sample {
                guard let member = members[task], let label = member.label,
                    let key = model.prediction(for: task, from: input)?.key
                else { continue }
                accuracy.add(isCorrect: question.isCorrect(key, truth: label), in: member.unit)
            }
            return accuracy.interval.map {
                BuiltInModel.Point(labels: size, compared: accuracy.compared, matched: accuracy.matched, interval: $0)
            }
        }
    }

    private func forEachPage(
        of tasks: [TaskID], _ features: any TextFeatures, _ body: ([TaskID], [[LinearInput]]) async throws -> Void
    ) async throws {
        for page in tasks.indices.blocks(of: ModelStore.trainingBatchSize) {
            let texts = try await texts(of: Array(tasks[page]))
            try await body(texts.map(\.task), features.inputs(of: texts))
            try await progress.finish(Array(tasks[page]))
        }
    }

    /// Without the tasks that have been erased or flagged as private meanwhile.
    private func texts(of tasks: [TaskID]) async throws -> [TaskTexts] {
        let form = data.project.form
        var texts: [TaskTexts] = []
        for page in tasks.indices.blocks(of: ModelStore.trainingBatchSize) {
            let fields = try await store.fields(of: Array(tasks[page]), in: form)
            texts += tasks[page].compactMap { task in fields[task].map { TaskTexts(task, $0, of: form) } }
        }
        return texts
    }

    private static func spread(_ count: Int, over tasks: [TaskID]) -> [TaskID] {
        tasks.count <= count ? tasks : (0..<count).map { tasks[$0 * tasks.count / count] }
    }
}
