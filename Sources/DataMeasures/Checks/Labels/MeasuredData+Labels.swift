internal import DatasetReader
internal import TableIO

extension MeasuredData {
    /// The encoded labels of all splits. A split without the label column counts as all missing.
    var labelCodes: ValueCodes? { labelColumn.map(paddedCodes) }

    /// The encoding of a column that at least one split has. It counts as all missing in the others.
    func paddedCodes(_ name: String) -> ValueCodes {
        if hasColumn(name) { return valueCodes(name) }
        var remaining = columns(named: name)[...]
        let type = StorageType(remaining[0])
        return ValueCodes(
            splits.map { $0.table[name] == nil ? type.nulls($0.rowCount, name: name) : remaining.removeFirst() })
    }
}
