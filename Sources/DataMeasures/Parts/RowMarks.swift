internal import DatasetReader
internal import MapReduce

/// A set of rows that fits a summary. Rows whose ordinals agree in their low bits share a mark, so a very large table
/// has more rows marked than were inserted.
struct RowMarks: Mergeable {
    static let ordinalBits = 24
    static let ordinalMask = (1 << ordinalBits) - 1

    /// A bit for each mark, by table. Each ends with its last mark.
    private var words: [[UInt64]]

    init(tables: Int) { words = Array(repeating: [], count: tables) }

    mutating func insert(_ row: RowAddress) {
        let (word, bit) = Self.position(of: row)
        lengthen(row.table, to: word + 1)
        words[row.table][word] |= bit
    }

    func contains(_ row: RowAddress) -> Bool {
        let (word, bit) = Self.position(of: row)
        return word < words[row.table].count && words[row.table][word] & bit != 0
    }

    mutating func merge(_ other: RowMarks) {
        for (table, others) in other.words.enumerated() {
            lengthen(table, to: others.count)
            for index in others.indices { words[table][index] |= others[index] }
        }
    }

    private mutating func lengthen(_ table: Int, to count: Int) {
        if count > words[table].count { words[table] += repeatElement(0, count: count - words[table].count) }
    }

    private static func position(of row: RowAddress) -> (word: Int, bit: UInt64) {
        ((row.ordinal & ordinalMask) / 64, 1 << UInt64(row.ordinal % 64))
    }
}
