package import DatasetReader
internal import Foundation
internal import QuorumCore
internal import TableIO

/// The rows that one check flags, read back from the folder of `--rows`.
package struct FlaggedRows {
    /// A row of a dataset, by the indices of its split and of the row in that split's table.
    package struct Address: Hashable {
        package let split: Int
        package let row: Int
    }

    struct Line {
        let address: Address
        var group: String?
        var isSurplus: Bool
        let kind: String?
        let column: String?
        let suggestedLabel: String?
    }

    private(set) var lines: [Line] = []

    /// A check that lists no rows has no lines.
    package init(of check: String, in folder: String, about input: Dataset) throws {
        let path = "\(folder)/\(check).csv"
        guard FileManager.default.fileExists(atPath: path) else { return }
        let splits = Dictionary(uniqueKeysWithValues: input.splits.enumerated().map { ($1.name, $0) })
        let rowsByPosition = input.splits.map { split in
            split.fileRows.map { Dictionary(uniqueKeysWithValues: zip($0, 0...)) }
        }
        let options = TableOptions(format: .csv, separator: UInt8(ascii: ","), hasHeader: true, encoding: "utf-8")
        let batches = try TableBatches(path, options: options)
        while let table = try batches.next() {
            for line in 0..<table.rowCount {
                func cell(_ name: String) -> String? { table[name]?.text(line) }
                guard let split = cell("split").flatMap({ splits[$0] }),
                    let position = cell("position").flatMap(Int.init)
                else { throw CommandFailure("unreadable", "\(path): a line names no row; measure again", path: path) }
                lines.append(
                    Line(
                        address: Address(split: split, row: rowsByPosition[split]?[position] ?? position),
                        group: cell("group"), isSurplus: cell("surplus") == "true", kind: cell("kind"),
                        column: cell("column"), suggestedLabel: cell("suggested_label")))
            }
        }
    }

    /// Joins what several checks flag within one split or between two. Only the first split's rows are surplus.
    init(joining checks: [FlaggedRows], in splits: [Int]) {
        for (index, check) in checks.enumerated() {
            let own = check.lines.filter { splits.contains($0.address.split) }
            let splitCounts = Dictionary(grouping: own, by: \.group).mapValues { Set($0.map(\.address.split)).count }
            for var line in own where line.group == nil || splitCounts[line.group] == splits.count {
                line.group = line.group.map { "\(index) \($0)" }
                line.isSurplus = line.isSurplus && line.address.split == splits.first
                lines.append(line)
            }
        }
    }

    /// The distinct rows, in order.
    package func rows() -> [Address] { lines.map(\.address).distinct }

    func rows(where matches: (Line) -> Bool) -> [Address] {
        lines.filter(matches).map(\.address).distinct
    }

    /// The rows that belong together, in the order of each group's first row.
    var groups: [[Address]] {
        let members = Dictionary(grouping: lines, by: \.group)
        return lines.compactMap(\.group).distinct.map { members[$0, default: []].map(\.address).distinct }.distinct
    }
}

extension Dataset {
    /// What a model is given for a row: its text, or else a line for each column.
    package func inputText(at address: FlaggedRows.Address) -> String? {
        let split = splits[address.split]
        let parts = roles.schema.joinedInput.map(\.source).distinct
        let compared = comparedColumns.filter { $0 != roles.label?.column }
        let names = roles.schema.hasParts && roles.text?.choice != .given ? parts : compared
        let cells = names.compactMap { name in split.original(name)?.text(address.row).map { (name, $0) } }
        if cells.isEmpty { return nil }
        return names.count == 1 ? cells[0].1 : cells.map { "\($0): \($1)" }.joined(separator: "\n")
    }

    /// A row's label, or its transcript.
    func answer(at address: FlaggedRows.Address) -> String? {
        let role = roles.label ?? (roles.textIsAnswer ? roles.text : nil)
        return role.flatMap { splits[address.split].table[$0.column]?.text(address.row) }
    }
}
