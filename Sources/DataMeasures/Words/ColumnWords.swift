internal import TableIO

/// The word codes of every text in a column. The checks that split words with `WordBreaker` share them.
struct ColumnWords: Sendable {
    let column: String
    let counts: WordCounts
    /// Each row's place in `counts.sequences`.
    private let places: [(sequence: Int32, count: Int32, start: Int)]

    /// - Parameter found: The counts of all of its rows.
    init(_ column: Column, _ found: TextCounts) {
        self.column = column.name
        counts = found.words
        let sizes = found.words.sequences.map(\.count)
        var lengths = found.wordLengths.makeIterator()
        var sequence = 0
        var start = 0
        places = (0..<column.count).map { row in
            guard !column.isNull(row), let length = lengths.next() else { return (0, 0, 0) }
            while start == sizes[sequence] {
                sequence += 1
                start = 0
            }
            defer { start += length + 1 }
            return (Int32(sequence), Int32(length), start)
        }
    }

    subscript(row: Int) -> ArraySlice<Int32> {
        let place = places[row]
        return counts.sequences[Int(place.sequence)][place.start..<place.start + Int(place.count)]
    }
}
