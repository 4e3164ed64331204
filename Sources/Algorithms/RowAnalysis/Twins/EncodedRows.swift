internal import MapReduce

/// Rows as lists of 32-bit codes: the word pairs of a text, or the cells of a table row.
///
/// Codes depend only on the row and the `TwinEncoder`, so they mean the same in every task of a distributed job.
struct EncodedRows: Sendable {
    /// The codes of all rows, one row after the other.
    var codes: [UInt32] = []
    /// The offsets that delimit the rows in `codes`.
    var starts = [0]
    /// A hash of each row's whole content, which tells equal rows from similar ones.
    var contents: [UInt64] = []

    var count: Int { contents.count }

    func range(of row: Int) -> Range<Int> { Range(uncheckedBounds: (starts[row], starts[row + 1])) }

    mutating func append(_ other: EncodedRows) {
        let offset = codes.count
        codes += other.codes
        starts += other.starts.dropFirst().lazy.map { $0 + offset }
        contents += other.contents
    }
}

extension EncodedRows: Codable {
    private struct Stored: Codable {
        let codes: Packed<UInt32>
        let starts: Packed<Int>
        let contents: Packed<UInt64>
    }

    init(from decoder: any Decoder) throws {
        let stored = try Stored(from: decoder)
        self.init(codes: stored.codes.elements, starts: stored.starts.elements, contents: stored.contents.elements)
    }

    func encode(to encoder: any Encoder) throws {
        try Stored(codes: Packed(codes), starts: Packed(starts), contents: Packed(contents)).encode(to: encoder)
    }
}
