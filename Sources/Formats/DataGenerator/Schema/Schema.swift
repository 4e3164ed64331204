internal import DatasetReader
internal import QuorumCore
internal import YAMLFiles

/// A validated schema: everything that determines the generated rows.
package struct Schema: Sendable {
    package struct Split: Sendable {
        package let name: String
        package let rows: Int
        /// The number of rows in the splits before this one.
        let firstID: Int
        /// The number of rows of each kind, in the order of `Defect.allCases`.
        let plantedCounts: [Int]

        var plantedRows: Int { plantedCounts.reduce(0, +) }

        package func count(of defect: Defect) -> Int { plantedCounts[defect.index] }
    }

    /// Row numbers must be exact as `Double`s.
    static let maxRows = 1_000_000_000_000_000
    private static let maxSplits = 8
    /// Names the truth's files, so no split can have it.
    package static let truthName = "truth"

    package let seed: Int
    package let splits: [Split]
    package let columns: [ColumnModel]
    /// The split that leaks are copied from.
    let trainingSplit: Int
    /// Column indices, each after the column that it depends on.
    let drawingOrder: [Int]
    let copula: Copula
    /// The Jaccard similarity of the texts of near copies.
    let similarity: (duplicates: Double, leaks: Double)

    package var hasPlantedRows: Bool { splits.contains { $0.plantedRows > 0 } }

    package init(_ document: SchemaDocument) throws {
        let root = try YAMLMapping(
            YAMLField(node: document.root, path: "", file: document.path, code: SchemaDocument.errorCode))
        for key in ["seed", "rows", "columns", "duplicates", "leaks"] { _ = root[key] }
        try root.rejectUnknownKeys()
        seed = try root["seed"]?.integer(in: 0...Int.max) ?? 0
        let reader = try ColumnsReader(try root.require("columns", example: "{id: id, text: text}"))
        columns = try reader.columns()
        drawingOrder = reader.order
        copula = try reader.copula()

        let sizes = try Self.sizes(try root.require("rows", example: "1000"))
        let training = sizes.firstIndex { $0.name == "train" } ?? 0
        let rates = try DefectRates(root, columns: columns, splitCount: sizes.count)
        trainingSplit = training
        similarity = rates.similarity
        var splits: [Split] = []
        for (index, size) in sizes.enumerated() {
            let counts = try rates.counts(split: size.name, rows: size.rows, isTraining: index == training)
            let firstID = splits.last.map { $0.firstID + $0.rows } ?? 0
            splits.append(Split(name: size.name, rows: size.rows, firstID: firstID, plantedCounts: counts))
        }
        self.splits = splits
    }

    /// Reads `rows`: one number, or a number for each split.
    static func sizes(_ field: YAMLField) throws -> [(name: String, rows: Int)] {
        guard let members = field.members else { return [(DataLayout.unnamed, try field.integer(in: 1...maxRows))] }
        guard (1...maxSplits).contains(members.count) else { throw field.error("give 1 to \(maxSplits) splits") }
        var names: Set<String> = []
        return try members.map { key, value in
            let name = try key.text()
            guard SplitName.isFileName(name), !name.contains("."), name != truthName else {
                throw key.error(
                    "a split cannot be called '\(name)'; use letters, digits, '_' and '-', and not '\(truthName)'")
            }
            guard names.insert(name).inserted else { throw key.error("two splits are called '\(name)'; rename one") }
            return (name, try value.integer(in: 1...maxRows))
        }
    }
}
