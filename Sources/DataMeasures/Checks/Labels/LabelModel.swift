internal import CoreAlgorithms
internal import DatasetReader
internal import LabelModels
internal import QuorumCore
internal import Statistics
internal import TableIO
internal import TextSimilarity

/// A model that Quorum can train to predict the labels, with its inputs.
enum LabelModel {
    case vectors(Embeddings)
    /// The texts of each split.
    case words([Column])
    case columns([(name: String, kind: FeatureKind)])

    /// One for the vectors or else the texts, and one for the other columns, if the dataset has them.
    static func all(for data: PartitionedData, _ whole: MeasuredData) throws -> [LabelModel] {
        let features = try data.featureKinds(in: Array(data.splits.indices), label: false)
        let linear = data.settings.embeddings.map(vectors) ?? whole.input.textsToEmbed.map(words)
        return [linear, features.isEmpty ? nil : columns(features)].compactMap { $0 }
    }

    var input: String {
        switch self {
        case .vectors: "vectors"
        case .words: "words"
        case .columns: "columns"
        }
    }

    var name: Message {
        switch self {
        case .vectors(let embeddings): "a linear model on the vectors of \(embeddings.source)"
        case .words: "a linear model on the words"
        case .columns: "a tree model on the columns"
        }
    }

    /// The number of rows to learn from at first, which takes a fraction of a second unless there are many classes.
    func usualTrainingRows(classes: Int) -> Int {
        let quick =
            switch self {
            case .vectors: 20_000_000 / classes
            case .words: min(50_000, 1_000_000 / classes)
            case .columns: min(10_000, max(3000, 600_000 / costOfRow(classes: classes)))
            }
        return max(quick, TrainingSample.rowsPerClass * classes)
    }

    /// The work of learning from one row, in units that take about as long as one prediction of one class.
    func costOfRow(classes: Int) -> Int {
        guard case .columns(let features) = self else { return classes }
        return features.count * (classes > 2 ? classes : 1)
    }

    /// Prepares the inputs, and returns a function that trains on a sample. Nil if there is nothing to learn from.
    func trainer(for labeled: LabeledRows, in data: MeasuredData) -> ((TrainingSample) -> FoldModels)? {
        let (rows, folds, threads) = (labeled.rows, labeled.folds, data.settings.threads)
        switch self {
        case .vectors(let embeddings):
            return { FoldModels(vectors: embeddings.vectors, at: rows.map(\.position), folds, $0, threads: threads) }
        case .words(let columns):
            let sources = columns.map(PackedTexts.init)
            let texts: @Sendable ([Int]) -> PackedTexts = { chosen in
                PackedTexts(copying: chosen.map { (rows[$0].split, rows[$0].index) }, from: sources)
            }
            return { FoldModels(texts: texts, folds, $0, threads: threads) }
        case .columns(let features):
            let (columns, places) = (features.map { data.columns(named: $0.name) }, rows.map { ($0.split, $0.index) })
            let cells = parallelMap(features.count, threads: threads) {
                Feature(sampled: columns[$0], kind: features[$0].kind).binned(at: places)
            }.filter { !Self.restatesLabel($0, folds) }
            guard !cells.isEmpty else { return nil }
            let binned = BinnedFeatures(cells)
            return { FoldModels(columns: binned, folds, $0, threads: threads) }
        }
    }

    /// Whether the label decides a column's value, as it does a class's name. That would confirm every wrong label.
    private static func restatesLabel(_ cells: [UInt8], _ folds: Folds) -> Bool {
        var values = [UInt8?](repeating: nil, count: folds.classes.count)
        return zip(folds.labels, cells).allSatisfy { label, cell in
            defer { values[label] = cell }
            return values[label] ?? cell == cell
        }
    }
}
