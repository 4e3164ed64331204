internal import TableIO

extension UTF8Column {
    /// The row numbers in the order of their bytes, as in the C locale. Equal rows keep their order.
    func sortedRows() -> [Int] {
        bytes.withUnsafeBufferPointer { bytes in
            (0..<count).sorted { bytes[range($0)].lexicographicallyPrecedes(bytes[range($1)]) }
        }
    }
}
