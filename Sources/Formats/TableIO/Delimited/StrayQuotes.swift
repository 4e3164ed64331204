/// Tracks the rows with a stray quote: a quote inside a quoted cell that is neither doubled nor at the cell's end.
///
/// A cell whose closing quote is missing looks the same, because the opening quote of a later cell then ends its quoted
/// part. That cell may have swallowed the rows in between.
struct StrayQuotes {
    /// The number of rows with a stray quote, and the line of the first such quote.
    private(set) var rows = 0
    private(set) var firstLine = 0
    /// The first line of the first row that may have swallowed others.
    private(set) var swallowingLine: Int?
    private(set) var isInCurrentRow = false
    /// The separators in the current row's quoted parts that span lines and end at a stray quote. Nil without such parts.
    private var enclosedSeparators: Int?

    /// - Parameter enclosedSeparators: The separators in the quoted part, or nil if that part is on one line.
    mutating func add(line: Int, enclosedSeparators: Int?) {
        if rows == 0 { firstLine = line }
        if !isInCurrentRow { rows += 1 }
        isInCurrentRow = true
        if let enclosedSeparators { self.enclosedSeparators = (self.enclosedSeparators ?? 0) + enclosedSeparators }
    }

    /// Ends a row that has a stray quote.
    ///
    /// Two whole rows that were joined have the separators of both. They either enclose a row's worth of those, or have
    /// too many cells.
    ///
    /// - Parameter width: The number of cells in a whole row.
    mutating func endRow(cells: Int, of width: Int, line: Int) {
        if let enclosedSeparators, enclosedSeparators >= width - 1 || cells != width, swallowingLine == nil {
            swallowingLine = line
        }
        isInCurrentRow = false
        enclosedSeparators = nil
    }
}
