internal import DatasetReader
internal import MapReduce

extension Cleaning {
    /// What the last stage must know about a row.
    struct Row: BitwiseCopyable {
        let group: RowKey
        let address: RowAddress
        let part: Int32
        /// The index in the part's input.
        let inputRow: Int32
        /// Whether the row holds or rewords an item of the reference.
        let isContaminated: Bool
        let isUnlabeled: Bool
        /// 0 for the period of training.
        let period: Int8
        /// See `CopyRule.details(in:)` and `CopyRule.spellings(in:)`.
        let detail: UInt64
        let spelling: UInt64

        var copy: Copy { Copy(address: address, spelling: spelling) }

        /// What the row shares with the rows that equal it in all of its columns.
        var copyKey: RowKey { group.adding(detail) }

        /// The same for the rows of its own split.
        var copyKeyInSplit: RowKey { copyKey.tagged(address.table) }
    }

    /// Lists the rows of each part in order, in one bucket. They wait there, so that the data is not read again.
    func listRows(_ parts: Partitioned<KeyedPart>) -> Partitioned<[Row]> {
        let rows = parts.enumerated().map { self.rows(of: $1, number: $0) }
            .sent("clean.rows") { (row: Row, buckets) in Int(row.part) % buckets.count }
        rows.sendEarly("clean.rows.sent")
        return rows
    }

    private func rows(of part: KeyedPart, number: Int) -> [Row] {
        let isUnlabeled = rules.missingLabels(in: part.data)
        var isContaminated = rules.contamination(in: part.data)
        for (split, row) in resemblances?.rewordingsOfReference ?? [] { isContaminated[split][row] = true }
        let details = rules.copyRule.details(in: part.data)
        let spellings = rules.copyRule.spellings(in: part.data)
        var rows: [Row] = []
        rows.reserveCapacity(part.rowCount)
        for (index, split) in part.data.splits.enumerated() {
            let periods = rules.periods?.periods(in: split)
            for row in 0..<split.rowCount {
                rows.append(
                    Row(
                        group: part.key(index, row)!, address: RowAddress(table: index, ordinal: split.ordinal(row)),
                        part: Int32(number), inputRow: Int32(split.inputRow(row)),
                        isContaminated: isContaminated[index][row], isUnlabeled: isUnlabeled[index][row],
                        period: Int8(periods?[row] ?? 0), detail: details[index][row], spelling: spellings[index][row]))
            }
        }
        return rows
    }
}
