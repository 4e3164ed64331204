internal import DatasetReader
internal import Foundation
package import TableIO
internal import YAMLFiles

extension SchemaDocument {
    private static let maxSampleCells = 2_000_000
    private static let sampleRows = 2000...100_000

    /// Infers a schema from a dataset, which is read as `quorum measure` reads it.
    ///
    /// - Parameter path: A file, a folder or a glob pattern.
    package init(like path: String, options: TableOptions, threads: Int) throws {
        let dataset = try DatasetFiles.load(path, options: ReadingOptions(tables: options), threads: threads)
        try self.init(like: dataset, path: path)
    }

    /// Infers a schema from the files of each split.
    package init(like splits: [(split: String, paths: [String])], options: TableOptions, threads: Int) throws {
        let dataset = try DatasetFiles.load(splits, options: ReadingOptions(tables: options), threads: threads)
        try self.init(like: dataset, path: splits.flatMap(\.paths).joined(separator: ", "))
    }

    private init(like dataset: Dataset, path: String) throws {
        var seen: Set<String> = []
        let names = dataset.splits.flatMap(\.columnNames).filter {
            $0 != dataset.roles.split?.column && seen.insert($0).inserted
        }
        guard names.count <= ColumnsReader.maxColumns else {
            throw GeneratorError(
                "too_many", "\(path): there are \(names.count) columns; the maximum is \(ColumnsReader.maxColumns)",
                path: path)
        }
        let rows = Self.sample(dataset, columns: names.count)
        var warnings = dataset.notes.filter { !dataset.account.notesOnLabels.contains($0) }
        var columns: [ObservedColumn] = []
        for name in names {
            if let column = ObservedColumn(name, in: dataset, rows: rows) {
                columns.append(column)
            } else {
                warnings.append("column '\(name)' holds bytes or nested values, and is left out")
            }
        }
        guard !columns.isEmpty else {
            throw GeneratorError("empty", "\(path): no column can be imitated; write a schema instead", path: path)
        }
        let dependence = Dependence(columns, label: columns.firstIndex { $0.name == dataset.roles.label?.column })
        let settings: [YAMLNode.Member] = columns.enumerated().map { index, column in
            var node = column.settings(given: dependence.parents[index].map { columns[$0] })
            let partners = dependence.correlations[index].sorted { $0.key < $1.key }
            if !partners.isEmpty {
                node["correlation"] = .mapping(partners.map { (columns[$0.key].name, YAMLNode.number($0.value)) })
            }
            return (column.name, node)
        }
        let sizes: [YAMLNode.Member] = dataset.splits.map { ($0.name, YAMLNode.number(Double($0.rowCount))) }
        let isUnsplit = sizes.count == 1 && sizes[0].key == DataLayout.unnamed
        let root = YAMLNode.mapping([
            ("rows", isUnsplit ? sizes[0].value : YAMLNode.mapping(sizes)), ("columns", YAMLNode.mapping(settings)),
        ])
        self.init(root: root, path: path, warnings: warnings)
    }

    /// The rows to learn from, for each split. Every row has the same chance.
    private static func sample(_ dataset: Dataset, columns: Int) -> [[Int]] {
        let size = min(max(maxSampleCells / max(1, columns), sampleRows.lowerBound), sampleRows.upperBound)
        let share = Double(size) / Double(dataset.splits.reduce(0) { $0 + $1.rowCount })
        return dataset.splits.map { split in
            let key = RandomKey(name: split.name)
            return (0..<split.rowCount).filter { key.row($0).uniform < share }
        }
    }
}
