internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce

extension GroupedRows {
    /// How the labels of one split's rows compare with those of their duplicates in another.
    struct LabelComparison: Mergeable {
        /// The number of labeled rows that have a labeled duplicate.
        var labeled = 0
        /// The number of those that have a duplicate with the same label.
        var same = 0

        mutating func merge(_ other: Self) {
            labeled += other.labeled
            same += other.same
        }
    }

    /// The entries of `from` whose group also has rows in `other`.
    func sharedEntries(from: Int, other: Int) -> [Int] {
        let groupOfEntry = groups.groupOfRow[from]
        return groupOfEntry.indices.filter { size(of: Int(groupOfEntry[$0]), in: other) > 0 }
    }

    /// - Parameter labels: The result of `labels()`. It is not evaluated if the splits share no rows.
    func compare(_ labels: @autoclosure () -> ValueCodes?, from: Int, other: Int) -> LabelComparison {
        var comparison = LabelComparison()
        let shared = sharedEntries(from: from, other: other)
        guard !shared.isEmpty, let codes = labels()?.codes else { return comparison }
        var isLabeled = [Bool](repeating: false, count: count)
        var known: Set<UInt64> = []
        for (group, code) in zip(groups.groupOfRow[other], codes[other])
        where code >= 0 && size(of: Int(group), in: from) > 0 {
            isLabeled[Int(group)] = true
            known.insert(CodePair.pack(group, code))
        }
        for entry in shared {
            let (group, code) = (groups.groupOfRow[from][entry], codes[from][entry])
            guard code >= 0, isLabeled[Int(group)] else { continue }
            comparison.labeled += weight(of: entry, in: from)
            if known.contains(CodePair.pack(group, code)) { comparison.same += weight(of: entry, in: from) }
        }
        return comparison
    }

    /// The first `limit` groups that pass a test, in the order of their first rows in a split.
    func firstGroups(in split: Int, limit: Int, where isIncluded: (Int) -> Bool) -> [(group: Int, row: KeyedRow)] {
        var seen: Set<Int32> = []
        var found: [(group: Int, row: KeyedRow)] = []
        for (entry, group) in groups.groupOfRow[split].enumerated() {
            guard found.count < limit else { break }
            if isIncluded(Int(group)), seen.insert(group).inserted {
                found.append((Int(group), firstRow(of: entry, in: split)))
            }
        }
        return found
    }
}

/// The number of rows of a split that have a match in another split.
struct MatchCount: Mergeable {
    private(set) var rows = 0
    private(set) var distinct = 0

    init(_ grouped: GroupedRows, in split: Int, where hasMatch: (_ group: Int) -> Bool) {
        for group in 0..<grouped.count where grouped.size(of: group, in: split) > 0 && hasMatch(group) {
            rows += grouped.size(of: group, in: split)
            distinct += 1
        }
    }

    mutating func merge(_ other: MatchCount) {
        rows += other.rows
        distinct += other.distinct
    }
}

/// The first row of a group in one split, and the first row of another split that matches it.
struct TwinRows: Comparable, Codable {
    let row: KeyedRow
    let twin: RowAddress

    static func < (a: TwinRows, b: TwinRows) -> Bool { a.row < b.row }
}
