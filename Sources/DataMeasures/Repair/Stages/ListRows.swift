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
        let nuance: UInt64

        /// What the row shares with the rows of its own split that equal it in every respect.
        var copyKey: RowKey { group.adding(nuance).tagged(address.table) }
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
        let nuances = rules.hasNuances ? part.data.nuances() : nil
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
                        period: Int8(periods?[row] ?? 0), nuance: nuances?[index][row] ?? 0))
            }
        }
        return rows
    }
}
