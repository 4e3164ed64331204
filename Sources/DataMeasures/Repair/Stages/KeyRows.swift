internal import DatasetReader
internal import MapReduce

extension Cleaning {
    /// Gives every row the key of its group. A row that is no copy of any other has a key of its own.
    func keyRows() -> Partitioned<KeyedPart> {
        data.parts.map { part in
            let keys = rules.copyRule.keys(in: part)
            let isIsolated = rules.chance.explainsOverlap.map { $0 || part.splits.count == 1 }
            return KeyedPart(part) { split, row in
                let address = part.address(split, row: row)
                if rules.flag(of: address) != nil || isIsolated[split] && rules.keepsDuplicates[split] {
                    return RowKey(uniqueTo: address)
                }
                return isIsolated[split] ? keys[split][row].tagged(split) : keys[split][row]
            }
        }
    }
}

extension KeyedPart {
    var rowCount: Int { data.splits.reduce(0) { $0 + $1.rowCount } }
}
