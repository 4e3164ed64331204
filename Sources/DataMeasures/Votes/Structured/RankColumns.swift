internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// The columns of a table that has a row for each option of a ranking.
package struct RankColumns: Sendable {
    private static let optionNames = [
        "option", "option_id", "candidate", "candidate_id", "system", "system_id", "model", "reply", "response",
        "response_id", "choice", "item", "label",
    ]
    private static let rankNames = ["rank", "place", "ranking"]

    let option: String?
    let rank: String?

    /// Those that are nil are found by their names.
    package init(option: String? = nil, rank: String? = nil) {
        self.option = option
        self.rank = rank
    }

    package var areSpecified: Bool { option != nil || rank != nil }

    /// The columns of this table, or nil if it has another layout.
    ///
    /// - Parameter keys: The columns whose values the rows of one ranking share.
    func find(in table: Table, keys: [String], path: String) throws(DatasetError) -> (option: String, rank: String)? {
        let others = table.columns.map(\.name).filter { !keys.contains($0) }
        func column(_ names: [String]) -> String? {
            names.compactMap { name in others.first { ColumnName.snakeCased($0) == name } }.first
        }
        guard let option = option ?? column(Self.optionNames), let rank = rank ?? column(Self.rankNames) else {
            guard areSpecified else { return nil }
            throw DatasetError(
                "unknown_column", path,
                "name both columns, with \(option: .option, "COLUMN") \(option: .rank, "COLUMN")")
        }
        return areSpecified || 2 * Self.groups(in: table, by: keys).count <= table.rowCount ? (option, rank) : nil
    }

    /// Joins the rows of each ranking into one, with the keys and a column of tiers. Equal ranks are a tie.
    static func joining(
        _ columns: RequiredColumns, keys: [String], option: String, rank: String
    ) throws(DatasetError) -> RequiredColumns {
        let (options, ranks) = (try columns.require(option).withWholeNumbers, try columns.require(rank))
        let keyColumns = try keys.map { (key) throws(DatasetError) in try columns.require(key) }
        let groups = groups(in: columns.table, by: keys)
        var rankings: [String] = []
        for rows in groups {
            var tiers: [Double: [JSONTree]] = [:]
            for row in rows {
                let text = RankingRule.trimmed(ranks.text(row) ?? "")
                guard let place = Double(text.replacing(",", with: ".")), place.isFinite, place >= 0 else {
                    throw DatasetError(
                        "malformed", columns.path,
                        "row \(columns.rowNumber(row)) has the \(rank) '\(Excerpt.prefix(of: text))'; write a number, "
                            + "with 1 for the best")
                }
                tiers[place, default: []].append(.string(options.text(row) ?? ""))
            }
            rankings.append(JSONTree.array(tiers.sorted { $0.key < $1.key }.map { .array($0.value) }).json)
        }
        let firstRows = groups.map { $0[0] }
        return RequiredColumns(
            table: Table(columns: keyColumns.map { $0.rows(firstRows) } + [Column(name: rank, texts: rankings)]),
            path: columns.path)
    }

    /// In the order of their first rows. A stray space does not split a ranking.
    private static func groups(in table: Table, by keys: [String]) -> [[Int]] {
        let names = keys.compactMap { table[$0] }.map { column in
            let codes = ValueCodes([column])
            let trimmed = (0..<Int32(codes.count)).map { RankingRule.trimmed(codes.value($0)) }
            return codes.codes[0].map { $0 < 0 ? "" : trimmed[Int($0)] }
        }
        return Dictionary(grouping: 0..<table.rowCount) { row in names.map { $0[row] } }.values.sorted { $0[0] < $1[0] }
    }
}
