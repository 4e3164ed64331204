internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO

/// The rows of one part.
struct RowList: Codable {
    let part: Int
    let rows: Packed<PartGroups.Row>
}

/// A bucket's decision on the `PartGroups.Copies` of a part.
struct Decision: BitwiseCopyable {
    let part: Int32
    let index: Int32
    let split: Int16
    let keptSplit: Int16
    let destination: Int16
    let hasRelative: Bool
    /// Whether the first of the copies is the row that is kept.
    let hasKeptRow: Bool

    /// - Parameter destinations: The output split of each of `kept`.
    static func all(
        _ copies: [PartGroups.Copies], kept: [PartGroups.Copies], destinations: [Int], relatives: Set<RowKey>
    ) -> [Decision] {
        let groups = Dictionary(uniqueKeysWithValues: zip(kept.map(\.key), 0...))
        return copies.map { copies in
            let group = groups[copies.key]!
            return Decision(
                part: copies.part, index: copies.index, split: Int16(copies.split), keptSplit: Int16(kept[group].split),
                destination: Int16(destinations[group]), hasRelative: relatives.contains(copies.key),
                hasKeptRow: (kept[group].part, kept[group].index) == (copies.part, copies.index))
        }
    }
}

/// The result of cleaning for some parts.
struct Changes {
    private static let header = Array("part,row,split,to,reason\n".utf8)

    private var lines: [UInt8] = []
    /// The number of rows in each output split.
    private(set) var outputSizes: [Int]
    /// The number of rows of each input split that are dropped as duplicates of a row of that split.
    private(set) var copies: [Int]

    /// The rows that are dropped or moved, or all rows. Nil if there are none.
    var csv: [UInt8]? { lines.isEmpty ? nil : Self.header + lines }

    init(_ lists: [RowList], _ decisions: [Decision], rules: CleanRules, listsAllRows: Bool) {
        outputSizes = rules.outputs.map { _ in 0 }
        copies = rules.splits.map { _ in 0 }
        let byPart = Dictionary(grouping: decisions) { Int($0.part) }
        for list in lists {
            let decisions = byPart[list.part, default: []].sorted { $0.index < $1.index }
            var isKept = decisions.map(\.hasKeptRow)
            for row in list.rows.elements {
                let decision = decisions[Int(row.copies)]
                let group = CleanRules.Group(
                    keptSplit: Int(decision.keptSplit), hasRelative: decision.hasRelative,
                    isContaminated: row.isContaminated, isUnlabeled: row.isUnlabeled,
                    destination: Int(decision.destination))
                let (to, cause) = rules.outcome(split: Int(decision.split), isKept: isKept[Int(row.copies)], in: group)
                isKept[Int(row.copies)] = false
                if let to { outputSizes[to] += 1 }
                if cause == .duplicate, decision.keptSplit == decision.split { copies[Int(decision.split)] += 1 }
                guard listsAllRows || cause != nil else { continue }
                lines.appendDecimal(Int64(list.part))
                lines.append(UInt8(ascii: ","))
                lines.appendDecimal(Int64(row.input))
                append(rules.splits[Int(decision.split)].name)
                append(to.map { rules.outputs[$0] })
                append(cause?.explanation)
                lines.append(UInt8(ascii: "\n"))
            }
        }
    }

    private mutating func append(_ field: String?) {
        lines.append(UInt8(ascii: ","))
        guard var field else { return }
        field.withUTF8 { lines.appendCSVField(UnsafeRawBufferPointer($0)) }
    }
}
