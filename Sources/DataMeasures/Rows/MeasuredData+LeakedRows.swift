internal import DatasetReader

extension MeasuredData {
    /// Flags rows of the split `from` that have a match in the split `other`.
    func leakedRows(
        _ rows: [Int], from: Int, in other: Int, kind: String, column: String? = nil,
        group: (_ row: Int) -> FlaggedRow.Group?
    ) -> [FlaggedRow] {
        let reason = FlaggedRow.Reason(kind, column: column, otherSplit: splits[other].name)
        let isSurplus = !keepsSharedRows(from, over: other)
        return rows.map { FlaggedRow(split: from, row: $0, reason: reason, group: group($0), isSurplus: isSurplus) }
    }

    /// Flags each row once per other split, under the first of `overlaps` that contains it.
    func leakedRows<Variant>(
        _ overlaps: [SplitOverlap<Variant>], rows: (SplitOverlap<Variant>) -> [Int],
        group: (SplitOverlap<Variant>, _ row: Int) -> FlaggedRow.Group?
    ) -> [FlaggedRow] {
        splitPairs.flatMap { from, other in
            var seen: Set<Int> = []
            return overlaps.filter { $0.from == from && $0.other == other }.flatMap { overlap in
                let new = rows(overlap).filter { seen.insert($0).inserted }
                return leakedRows(new, from: from, in: other, kind: overlap.variant.rawValue) { group(overlap, $0) }
            }
        }
    }

    /// Flags the rows whose value in one of `columns` also occurs in another split.
    func leakedRows(sharing columns: [String]) -> [FlaggedRow] {
        columns.enumerated().flatMap { index, column in
            let values = valueCodes(column)
            return splitPairs.flatMap { from, other in
                let (codes, counts) = (values.codes[from], values.counts(table: other))
                let rows = codes.indices.filter { codes[$0] >= 0 && counts[Int(codes[$0])] > 0 }
                return leakedRows(rows, from: from, in: other, kind: "shared", column: column) {
                    FlaggedRow.Group(codes[$0], scope: index)
                }
            }
        }
    }
}
