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
    /// The number of rows left out because there are too many.
    let beyondLimit: Int

    /// The number of rows left out because their label has too few others to learn from.
    var rare: Int { total - withoutVector - beyondLimit - rows.count }

    /// - Parameter maxRows: Of more rows, a random part is taken, in which the held-out rows have precedence.
    /// - Precondition: There is a label column.
    init(_ data: MeasuredData, maxRows: Int) {
        let (codes, vectors) = (data.labelCodes!.ordered(), data.settings.embeddings?.vectors)
        let labeled = data.splits.indices.filter(data.hasLabels).flatMap { split in
            let (labels, start) = (codes.codes[split], data.splits[..<split].reduce(0) { $0 + $1.rowCount })
            return labels.indices.compactMap {
                labels[$0] < 0 ? nil : Row(split: split, index: $0, position: start + $0)
            }
        }
        let usable = labeled.filter { vectors?.isMissing($0.position) != true }
        let hashes = data.splits.indices.map(data.rowHashes)
        let order = CanonicalOrder.indices(
            usable.map { hashes[$0.split][$0.index] ^ (vectors?.hash(of: $0.position) ?? 0) })
        let ordered = Self.first(maxRows, of: order.map { usable[Int($0)] }, trainingSplit: data.trainingSplit)
        beyondLimit = usable.count - ordered.count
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

    private static func first(_ count: Int, of rows: [Row], trainingSplit: Int) -> [Row] {
        guard rows.count > count else { return rows }
        let training = rows.indices.filter { rows[$0].split == trainingSplit }
        let heldOut = rows.indices.filter { rows[$0].split != trainingSplit }
        return (heldOut + training).prefix(count).sorted().map { rows[$0] }
    }
}
