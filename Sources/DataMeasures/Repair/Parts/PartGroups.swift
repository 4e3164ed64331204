internal import DatasetReader
internal import TableIO

/// The groups of equal rows in one part, as cleaning sends them to the buckets.
struct PartGroups {
    /// The rows of a group that one part has in one split.
    struct Copies: BitwiseCopyable {
        let key: RowKey
        /// The ordinal of the first row.
        let ordinal: Int
        /// The sum of the rows' `RowComponents.tieBreakers`.
        var tieBreaker: UInt64
        let part: Int32
        /// The index among the part's `copies`.
        let index: Int32
        let split: Int32
        /// The stratum of the first row.
        let stratum: Int32
    }

    struct Row: BitwiseCopyable {
        /// An index into the part's `copies`.
        let copies: Int32
        /// The index in the part's input.
        let input: Int32
        let isContaminated: Bool
        let isUnlabeled: Bool
    }

    private(set) var copies: [Copies] = []
    /// All rows, in order.
    private(set) var rows: [Row] = []
    /// The group of each row, by split.
    let keys: [[RowKey]]

    init(_ part: MeasuredData, number: Int, rules: CleanRules, strata: Strata?) {
        keys = rules.keys(in: part)
        let (isContaminated, isUnlabeled) = (rules.contamination(in: part), rules.missingLabels(in: part))
        let groups = RowGroups(keys: [keys])
        let tieBreakers = rules.divides ? RowComponents.tieBreakers(part)[0] : nil
        let strata = strata?.codes(in: part)
        for (index, split) in part.splits.enumerated() where split.rowCount > 0 {
            var copiesOfGroup = [Int32](repeating: -1, count: groups.groupCount)
            for (row, group) in groups.groupOfRow[index].enumerated() {
                if copiesOfGroup[Int(group)] < 0 {
                    copiesOfGroup[Int(group)] = Int32(copies.count)
                    copies.append(
                        Copies(
                            key: keys[index][row], ordinal: split.ordinal(row), tieBreaker: 0, part: Int32(number),
                            index: Int32(copies.count), split: Int32(index), stratum: strata?[row] ?? 0))
                }
                copies[Int(copiesOfGroup[Int(group)])].tieBreaker &+= tieBreakers?[row] ?? 0
                rows.append(
                    Row(
                        copies: copiesOfGroup[Int(group)], input: Int32(split.inputRow(row)),
                        isContaminated: isContaminated[index][row], isUnlabeled: isUnlabeled[index][row]))
            }
        }
    }

    /// The copies with the kept row of each group, with the tie-breakers of all its rows.
    static func kept(of copies: [Copies], rules: CleanRules) -> [Copies] {
        copies.combined(by: \.key) { kept, other in
            let sum = kept.tieBreaker &+ other.tieBreaker
            if (rules.rank(of: Int(other.split)), other.ordinal) < (rules.rank(of: Int(kept.split)), kept.ordinal) {
                kept = other
            }
            kept.tieBreaker = sum
        }
    }
}
