internal import QuorumCore
internal import ServiceRecords

/// Reads a project's texts for the index, with the same SQL expressions as a search.
struct SearchedTexts {
    /// Raise it when `Grams` or `GramFilter` change, so that the index is built again.
    private static let format: UInt64 = 2

    private let query: TaskQuery
    private let columns: String

    init(of project: Project, db: any ProjectReading) throws(StoreError) {
        var query = try TaskQuery(TaskFilter(), in: project, db: db)
        // A task may stop being gold and keep its label.
        query.usesGoldLabels = true
        query.join(.chunk)
        columns = (query.textColumns() + query.formTexts()).joined(separator: ", ")
        self.query = query
    }

    var hasLabels: Bool { query.tables.contains(.consensus) }

    /// Changes with the choice of texts, for example when a form gets another field.
    var stamp: Int64 {
        let parts = [columns] + query.arguments.compactMap { $0.sql.stringValue }
        let hash = parts.joined(separator: "\n").utf8.reduce(Self.format) { SplitMix64.mix($0 ^ UInt64($1)) }
        return Int64(bitPattern: hash)
    }

    func filter(of segment: TextSegment, db: any Connection) throws(StoreError) -> GramFilter {
        var blocks: [[UInt64]?] = []
        for block in 0..<GramFilter.blockCount {
            blocks.append(try grams(of: segment.taskIDs(inBlock: block), db: db))
        }
        return GramFilter(blocks: blocks)
    }

    private func grams(of tasks: Range<Int64>, db: any Connection) throws(StoreError) -> [UInt64]? {
        var query = query
        query.require("t.id >= \(query.bind(tasks.lowerBound)) AND t.id < \(query.bind(tasks.upperBound))")
        var grams: Set<UInt64> = []
        for row in try db.queryOnce("SELECT \(columns) \(query.clauses)", query.arguments) {
            for text in row.values.compactMap(\.stringValue) { Grams.insert(from: text, into: &grams) }
            guard grams.count <= GramFilter.maxGramsPerBlock else { return nil }
        }
        return Array(grams)
    }
}
