internal import DatasetReader
internal import LabelModels
internal import SemanticSimilarity
internal import TableIO

/// The labeled rows of all splits that can be cross-validated, in `CanonicalOrder`.
struct LabeledRows {
    struct Row {
        let split: Int
        let index: Int
        /// Its index among the rows of all splits.
        let position: Int
    }

    let rows: [Row]
    let folds: Folds
    /// The name of each class in `folds`.
    let labels: [String]
    /// The number of labeled rows, including those left out.
    let total: Int
    let withoutVector: Int

    /// The number of rows left out because their label has too few others to learn from.
    var rare: Int { total - withoutVector - rows.count }

    /// - Precondition: There is a label column.
    init(_ data: MeasuredData) {
        let (codes, vectors) = (data.labelCodes!.ordered(), data.settings.embeddings?.vectors)
        let labeled = data.splits.indices.filter(data.hasLabels).flatMap { split in
            let (labels, start) = (codes.codes[split], data.splits[..<split].reduce(0) { $0 + $1.rowCount })
            return labels.indices.compactMap {
                labels[$0] < 0 ? nil : Row(split: split, index: $0, position: start + $0)
            }
        }
        let usable = labeled.filter { vectors?.isMissing($0.position) != true }
        let hashes = data.splits.indices.map(data.rowHashes)
        let ordered = CanonicalOrder.of(
            usable.map { hashes[$0.split][$0.index] ^ (vectors?.hash(of: $0.position) ?? 0) }
        )
        .map { usable[$0] }
        var relations = data.relationCodes(inputEquality: data.inputVariants.last).map { codes in
            ordered.map { Int(codes[$0.split][$0.index]) }
        }
        if let vectors { relations.append(ordered.map { Int(vectors.hash(of: $0.position) >> 1) }) }
        folds = Folds(
            labels: ordered.map { Int(codes.codes[$0.split][$0.index]) }, classCount: codes.count, relations: relations)
        rows = folds.rows.map { ordered[$0] }
        labels = folds.classes.map { codes.value(Int32($0)) }
        (total, withoutVector) = (labeled.count, labeled.count - usable.count)
    }
}
