internal import DatasetReader

/// A part whose rows are grouped by a key, such as that of their text.
struct KeyedPart {
    let data: MeasuredData
    /// Nil for a row that is in no group.
    let key: (_ split: Int, _ row: Int) -> RowKey?

    init(_ data: MeasuredData, key: @escaping (_ split: Int, _ row: Int) -> RowKey?) {
        self.data = data
        self.key = key
    }

    /// On one machine, the number of a group serves as its key. Negative numbers stand for no group.
    init(whole data: MeasuredData, groups: [[Int32]]) {
        self.init(data) { groups[$0][$1] < 0 ? nil : RowKey(group: groups[$0][$1]) }
    }

    func describe(_ key: RowKey, split: Int, row: Int) -> DescribedRow {
        DescribedRow(
            row: KeyedRow(address: data.address(split, row: row), key: key),
            description: RowDescription(data, table: split, row: row))
    }

    /// Calls `body` with each row that has a key, in order.
    func forEachRow(_ body: (_ key: RowKey, _ split: Int, _ row: Int) -> Void) {
        for split in data.splits.indices {
            for row in 0..<data.splits[split].rowCount {
                if let key = key(split, row) { body(key, split, row) }
            }
        }
    }
}
