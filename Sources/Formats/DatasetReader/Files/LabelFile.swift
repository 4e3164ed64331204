internal import QuorumCore
internal import TableIO

/// A table with the labels for the rows of another, such as `y_train.csv` beside `X_train.csv`.
enum LabelFile {
    private static let words: Set<Substring> = ["y", "label", "labels", "target", "targets", "solution"]

    /// Returns nil unless a split is two delimited files, of which one is named for labels.
    static func pair(in paths: [String]) -> (features: String, labels: String)? {
        guard paths.count == 2, paths.allSatisfy({ [.table(.csv), .table(.tsv)].contains(DataFile.Format(path: $0)) })
        else { return nil }
        let isNamed = paths.map { path in
            (path.split(separator: "/").last ?? "").lowercased().split { !$0.isLetter }.contains(where: words.contains)
        }
        guard isNamed[0] != isNamed[1] else { return nil }
        return isNamed[0] ? (paths[1], paths[0]) : (paths[0], paths[1])
    }

    /// The features with the further columns of the labels, or nil if they have no others.
    ///
    /// - Throws: Unless both have as many rows, and the same cells in the columns that they share.
    static func joining(_ labels: Dataset.Split, to features: Dataset.Split) throws(DatasetError) -> Dataset.Split? {
        var columns = labels.table.columns
        if columns.count == 1, columns[0].name == "column_1", features.table["label"] == nil {
            columns = [Column(name: "label", storage: columns[0].storage, validity: columns[0].validity)]
        }
        let added = columns.filter { features.table[$0.name] == nil }
        guard !added.isEmpty else { return nil }
        func mismatch(_ detail: String) -> DatasetError {
            DatasetError(
                "ragged", labels.displayPath,
                "its rows are not those of \(features.displayPath) in the same order: \(detail); join the two tables "
                    + "into one, and name it with \(option: .train)")
        }
        guard labels.rowCount == features.rowCount else {
            throw mismatch("it has \(labels.rowCount), not \(features.rowCount)")
        }
        for column in columns {
            guard let other = features.table[column.name],
                let row = (0..<column.count).first(where: { column.text($0) != other.text($0) })
            else { continue }
            throw mismatch("'\(column.name)' differs in row \(row)")
        }
        var joined = features
        joined.table = features.table.replacing(features.table.columns + added)
        return joined
    }
}
