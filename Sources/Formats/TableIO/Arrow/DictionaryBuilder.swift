internal import CArrow
internal import CoreAlgorithms

/// Joins the dictionaries of a column's batches, each of which numbers the values in its own way.
struct DictionaryBuilder {
    private static let unknown = UInt16.max

    private var codes: [UInt16] = []
    private var firstRows: [Int] = []
    private var codeOfValue: [ByteKey?: UInt16] = [:]

    /// - Returns: False if the batch has no dictionary, or the column has too many values to keep one.
    mutating func append(_ batch: quorum_column, rows: Int) -> Bool {
        guard let indices = batch.indices else { return rows == 0 }
        let null = Int(batch.dictionary_count)
        withUnsafeTemporaryAllocation(of: UInt16.self, capacity: null + 1) { codeOfIndex in
            codeOfIndex.initialize(repeating: Self.unknown)
            let more = [UInt16].tabulating(rows) { row in
                let index = batch.validity?[row] == 0 ? null : Int(indices[row])
                if codeOfIndex[index] == Self.unknown {
                    codeOfIndex[index] = code(of: index == null ? nil : batch.text(index), inRow: codes.count + row)
                }
                return codeOfIndex[index]
            }
            codes += more
        }
        return firstRows.count <= QUORUM_MAX_DICTIONARY_COUNT
    }

    @inline(never)
    private mutating func code(of text: UnsafeRawBufferPointer?, inRow row: Int) -> UInt16 {
        let value = text.map { ByteKey(Array($0)) }
        if let code = codeOfValue[value] { return code }
        let code = UInt16(firstRows.count)
        codeOfValue[value] = code
        firstRows.append(row)
        return code
    }

    func finish() -> CellDictionary? {
        let counts = [Int](count: firstRows.count) { counts in
            counts.initialize(repeating: 0)
            for code in codes { counts[Int(code)] &+= 1 }
        }
        return codes.isEmpty ? nil : CellDictionary(codes: codes, firstRows: firstRows, counts: counts)
    }
}

extension quorum_column {
    @inline(__always)
    func text(_ index: Int) -> UnsafeRawBufferPointer {
        UnsafeRawBufferPointer(
            start: values.map { $0 + Int(offsets[index]) }, count: Int(offsets[index &+ 1] &- offsets[index]))
    }
}
