/// Tracks rows that have fewer cells than there are columns.
struct ShortRows {
    private(set) var count = 0
    private(set) var first = (row: 0, cells: 0, line: 0)
    /// The range of their cell counts.
    private var cells = 0...0
    /// The last short row, and the length of the run of short rows that ends there.
    private var last = -1
    private var run = 0
    /// The separators in the current run of short rows.
    private var runSeparators = 0
    /// Whether every earlier run has the separators of whole rows.
    private var earlierRunsJoin = true

    /// This many short rows of varying length are always tolerated.
    private static let maxUneven = 5

    /// - Parameter width: The number of cells in a whole row.
    mutating func add(row: Int, cells: Int, of width: Int, line: Int) {
        if row != last + 1 {
            earlierRunsJoin = earlierRunsJoin && runSeparators.isMultiple(of: width - 1)
            runSeparators = 0
        }
        runSeparators += cells - 1
        if count == 0 { (first, self.cells) = ((row, cells, line), cells...cells) }
        count += 1
        self.cells = min(self.cells.lowerBound, cells)...max(self.cells.upperBound, cells)
        run = row == last + 1 ? run + 1 : 1
        last = row
    }

    /// Discounts the table's last `count` rows after they were dropped.
    mutating func removeLast(_ count: Int, of rows: Int) {
        if last == rows - 1 { self.count -= min(count, run) }
    }

    /// Whether the short rows look like the pieces of rows with unquoted line breaks.
    ///
    /// The pieces of a row are adjacent, and together they have the separators of one row. After a line break in the last
    /// cell, the first piece looks whole, and the others have no separator.
    func areTorn(in rows: Int, of width: Int) -> Bool {
        // If most rows are short, the writer leaves out empty cells.
        count > 0 && count * 2 < rows && earlierRunsJoin && runSeparators.isMultiple(of: width - 1)
    }

    /// The first short row, if so many vary in length that the separator is probably wrong.
    func uneven(in rows: Int) -> (row: Int, cells: Int, line: Int)? {
        count > Self.maxUneven && count * 10 > rows && cells.count > 1 ? first : nil
    }
}
