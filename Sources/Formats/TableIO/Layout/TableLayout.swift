/// Locates the header and the data in the first rows of a delimited file or sheet, skipping titles, comments and units.
struct TableLayout {
    let names: [String]
    /// The number of columns, excluding trailing ones that are unnamed and empty in the sample.
    let namedCount: Int
    /// Whether the first column is unnamed and empty in the sample, as before the leading pipe of a Markdown table.
    let startsEmpty: Bool
    /// The index of the first data row, or the row count if there is none.
    let firstRow: Int
    let hasHeader: Bool
    let notes: [TableNote]
    /// What each row before `firstRow` is.
    let preamble: [SkippedLines.Reason]
    /// The cells of the header, if a later row with the same cells can only be another header. Otherwise empty.
    let headerCells: [[UInt8]]

    /// - Parameters:
    ///   - cells: the first non-blank rows, at least one.
    ///   - hasHeader: nil to detect it.
    ///   - skippedLines: the number of comment lines already skipped.
    init(_ cells: [[String]], hasHeader: Bool?, skippedLines: Int = 0) {
        let grid = CellGrid(cells)
        let start = Self.headerRow(grid, hasHeader: hasHeader)
        let hasPreamble = hasHeader != true && Self.isScikitLearnPreamble(grid, start)
        self.hasHeader = !hasPreamble && (hasHeader ?? HeaderEvidence(grid, row: start).isHeader)
        var notes: [TableNote] = start + skippedLines > 0 ? [.rowsAbove(start + skippedLines)] : []
        let above: [SkippedLines.Reason] = (0..<start).map { Self.isComment(grid, $0) ? .comment : .title }
        guard self.hasHeader else {
            preamble = above + (hasPreamble ? [.title] : [])
            headerCells = []
            if hasPreamble { notes.append(.counts) } else if hasHeader == nil { notes.append(.noHeader) }
            names = ColumnNames(Array(repeating: "", count: grid.width)).names
            namedCount = names.count
            firstRow = start + (hasPreamble ? 1 : 0)
            startsEmpty = false
            self.notes = notes
            return
        }
        let rows = HeaderRows(grid, from: start)
        var header = rows.names
        if rows.count > 1 { notes.append(.headerRows(rows.count)) }
        let isSurvey = HeaderEvidence.areQuestions(grid, row: start)
        if isSurvey, grid.rows[start + 1].contains("Open-Ended Response") { notes.append(.answerKinds) }
        let subheaderCount = rows.count > 1 || isSurvey ? 0 : SubheaderRows(grid, from: start + 1).count
        if subheaderCount > 0 { notes.append(.subheaderRows(subheaderCount)) }
        firstRow = start + rows.count + subheaderCount
        preamble = above + repeatElement(.header, count: rows.count) + repeatElement(.subheader, count: subheaderCount)
        let hasWords = cells[start].contains { $0.count(where: \.isLetter) > 1 }
        headerCells = rows.count == 1 && cells[start].count > 1 && hasWords ? cells[start].map { Array($0.utf8) } : []
        // A cell that starts with a space is the remainder of a text with an unquoted comma.
        let hasUnquotedCommas = cells[firstRow...].allSatisfy { $0.contains { $0.hasPrefix(" ") } }
        if !hasUnquotedCommas, Self.lacksRowNames(grid, header.count, from: firstRow) {
            header.insert("", at: 0)
            notes.append(.rowNames)
        }
        var count = header.count
        while count > 1, header[count - 1].isEmpty, grid.isEmpty(count - 1, from: firstRow) { count -= 1 }
        namedCount = count
        startsEmpty = count > 1 && header[0].isEmpty && firstRow < cells.count && grid.isEmpty(0, from: firstRow)
        let columns = ColumnNames(header)
        if !columns.repeated.isEmpty { notes.append(.repeated(columns.repeated)) }
        names = columns.names
        self.notes = notes
    }

    // MARK: - Above the table

    /// The first row that is neither a comment nor a title.
    private static func headerRow(_ grid: CellGrid, hasHeader: Bool?) -> Int {
        var row = 0
        while grid.width > 1, row + 1 < grid.rows.count, isComment(grid, row) { row += 1 }
        guard hasHeader != false, grid.width > 1 else { return row }
        var next = row
        while next + 1 < grid.rows.count, isTitle(grid, next) { next += 1 }
        guard next > row, grid.filledCount(next) > 1 else { return row }
        // Sparse data rows also look like titles, so skip them only if a header follows.
        let evidence = HeaderEvidence(grid, row: next)
        let isNamed = grid.rows[next].count >= grid.width && !grid.kinds[next].contains(.empty)
        return hasHeader == true || evidence.headerScore > evidence.dataScore || evidence.isHeader && isNamed
            ? next : row
    }

    /// A `#` line is a comment if it is narrower or wider than the table, or above its header. Otherwise it is the
    /// header, or a row that starts with a hashtag.
    private static func isComment(_ grid: CellGrid, _ row: Int) -> Bool {
        // UCI files start comments with `|`.
        if grid.rows[row][0].hasPrefix("|") { return grid.rows[row].count == 1 }
        guard grid.rows[row][0].hasPrefix("#") else { return false }
        guard grid.rows[row].count == grid.width else { return true }
        guard let plain = grid.rows[row...].firstIndex(where: { !$0[0].hasPrefix("#") }) else { return false }
        let next = HeaderEvidence(grid, row: plain)
        return next.headerScore > next.dataScore || plain - 1 > row && HeaderEvidence(grid, row: plain - 1).isHeader
    }

    /// Whether a row is empty, or has only a title or a key-value pair at the start of a wider table.
    private static func isTitle(_ grid: CellGrid, _ row: Int) -> Bool {
        let filled = grid.filledCount(row)
        if filled == 0 { return true }
        guard grid.kind(row, 0) != .empty, grid.kind(row, 0) != .number else { return false }
        let isShort = grid.width > 3 || grid.rows[row].count < grid.width
        return filled == 1 || filled == 2 && isShort && grid.kind(row, 1) != .empty
    }

    // MARK: - Header

    /// Whether a row is the preamble of a scikit-learn dataset: the sample count, the feature count and the class
    /// names.
    private static func isScikitLearnPreamble(_ grid: CellGrid, _ row: Int) -> Bool {
        let cells = grid.rows[row]
        return cells.count > 2 && Int(cells[0]) != nil && Int(cells[1]) == grid.width - 1
            && grid.kinds[row][2...].allSatisfy { $0 == .text }
            && (0..<grid.width).allSatisfy { grid.isNumeric($0, from: row + 1) }
    }

    /// Whether every data row has one more cell than the header, and not just because of a trailing separator. Row
    /// names are unique, so if the first cells repeat, the extra cell is somewhere else.
    private static func lacksRowNames(_ grid: CellGrid, _ names: Int, from first: Int) -> Bool {
        first < grid.rows.count && grid.rows[first...].allSatisfy { $0.count == names + 1 }
            && !grid.isEmpty(names, from: first)
            && Set(grid.rows[first...].map { $0[0] }).count == grid.rows.count - first
    }
}
