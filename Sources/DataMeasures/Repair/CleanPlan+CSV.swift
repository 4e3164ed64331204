package import DatasetReader

extension CleanPlan {
    /// Lists every input row with its output split, which is empty if the row is dropped.
    package func csv(_ input: Dataset, subset: String? = nil) -> [UInt8] {
        var destinations = input.splits.map { [Int?](repeating: nil, count: $0.rowCount) }
        for (output, sources) in rows.enumerated() {
            for source in sources { destinations[source.split][source.row] = output }
        }
        var csv = RowListCSV(input.splits, columns: ["to", "reason", "kept_split", "kept_position"], subset: subset)
        // The changes are in input order.
        var remaining = changes[...]
        for split in destinations.indices {
            for (row, destination) in destinations[split].enumerated() {
                let isChanged = remaining.first?.split == split && remaining.first?.row == row
                let change = isChanged ? remaining.popFirst() : nil
                csv.appendLine(split: split, row: row) { line in
                    line.append(destination.map { splits[$0] })
                    line.append(change?.explanation)
                    line.append(change?.kept.map { input.splits[$0.split].name })
                    line.append(change?.kept.map { input.splits[$0.split].position($0.row) })
                }
            }
        }
        return csv.bytes
    }
}
