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
                return KeyedPart(whole: part, groups: part.rowGroups(by: columns, normalised: true).groupOfRow)
            }
            let keys = part.rowKeys(by: columns, normalised: true)
            return KeyedPart(part) { keys[$0][$1] }
        }
    }
}

extension KeyedPart {
    var rowCount: Int { data.splits.reduce(0) { $0 + $1.rowCount } }
}
