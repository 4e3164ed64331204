internal import DatasetReader
internal import TableIO

/// A few values of a column in byte order, so that each has the same index in every task.
struct ValueList {
    let values: [[UInt8]]

    init(_ values: some Sequence<[UInt8]>) { self.values = values.sorted { $0.lexicographicallyPrecedes($1) } }

    var count: Int { values.count }

    func name(_ index: Int) -> String { String(decoding: values[index], as: UTF8.self) }

    /// The index of each row's value by table, or -1 if it is missing or not in the list.
    func indices(of column: ValueCodes) -> [[Int32]] {
        var indices = [Int32](repeating: -1, count: column.count)
        column.forEachValue { code, value in indices[code] = Int32(index(of: value) ?? -1) }
        return column.codes.map { $0.map { $0 < 0 ? -1 : indices[Int($0)] } }
    }

    /// - Complexity: O(log `count`).
    private func index(of value: UnsafeRawBufferPointer) -> Int? {
        var (low, high) = (0, values.count)
        while low < high {
            let middle = (low + high) / 2
            if value.precedes(values[middle]) { high = middle } else { low = middle + 1 }
        }
        return low > 0 && value.elementsEqual(values[low - 1]) ? low - 1 : nil
    }
}
