internal import DatasetReader
internal import MapReduce

extension Cleaning {
    /// Gives every row the key of its group. One machine compares the rows' content, and parts compare hashes.
    func keyRows() -> Partitioned<KeyedPart> {
        data.parts.map { part in
            guard let columns = rules.comparedColumns else {
                return KeyedPart(part) { RowKey(uniqueTo: part.address($0, row: $1)) }
            }
            if isLocal {
                let keyed = KeyedPart(whole: part, groups: part.rowGroups(by: columns, normalised: true).groupOfRow)
                guard rules.flagged != nil else { return keyed }
                return KeyedPart(part) { split, row in
                    let address = part.address(split, row: row)
                    return rules.flag(of: address) == nil ? keyed.key(split, row) : RowKey(uniqueTo: address)
                }
            }
            let keys = part.rowKeys(by: columns, normalised: true)
            return KeyedPart(part) { keys[$0][$1] }
        }
    }
}

extension KeyedPart {
    var rowCount: Int { data.splits.reduce(0) { $0 + $1.rowCount } }
}
