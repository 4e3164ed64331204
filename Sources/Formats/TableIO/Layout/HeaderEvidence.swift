/// Scores whether a row holds column names, or values like those in the rows below it.
struct HeaderEvidence {
    private(set) var headerScore = 0
    private(set) var dataScore = 0

    var isHeader: Bool { headerScore >= dataScore }

    init(_ grid: CellGrid, row: Int) {
        let below = row + 1..<max(row + 1, grid.rows.count)
        if below.isEmpty {
            // With no rows below to compare against, treat a number or a date as evidence of data.
            let hasValue = grid.rows[row].contains { cell in
                CellKind.pattern(cell) != nil && !cell.contains(where: \.isLetter)
            }
            dataScore = hasValue && !Self.isSequence(grid, row) ? 1 : 0
            return
        }
        let isSequence = Self.isSequence(grid, row) && !Self.isSequence(grid, row + 1)
        if isSequence { headerScore += 1 }
        let columns = grid.rows[row].indices.filter { !(isSequence && grid.kind(row, $0) == .number) }
        let years = Set(columns.filter { Self.isYearOverOtherNumbers(grid, row, $0) })
        var questions = Set(columns.filter { Self.isQuestionOverAnswers(grid, row, $0) })
        if questions.count < Self.minQuestions { questions = [] }
        headerScore += questions.count
        for column in columns where !years.contains(column) && !questions.contains(column) {
            compare(grid, row, column, below)
        }
        // Above whole numbers of its size, a year is a name only beside other names.
        guard headerScore == 0 else { return }
        dataScore += years.count { column in
            below.contains { Int(grid.cell($0, column)).map(Self.likeYears.contains) ?? false }
        }
    }

    /// Survey tools name columns by their questions. Fewer could be the texts of a first row.
    private static let minQuestions = 3
    private static let years = 1800...2100
    private static let likeYears = 200...20_000

    /// Whether a row holds the questions of a survey.
    static func areQuestions(_ grid: CellGrid, row: Int) -> Bool {
        grid.rows[row].indices.count { isQuestionOverAnswers(grid, row, $0) } >= minQuestions
    }

    private static func isQuestionOverAnswers(_ grid: CellGrid, _ row: Int, _ column: Int) -> Bool {
        guard grid.cell(row, column).utf8.contains(UInt8(ascii: "?")), grid.kind(row, column) == .text else {
            return false
        }
        let below = row + 1..<grid.rows.count
        return below.count { grid.cell($0, column).utf8.contains(UInt8(ascii: "?")) } * 5 < below.count
    }

    private static func isYearOverOtherNumbers(_ grid: CellGrid, _ row: Int, _ column: Int) -> Bool {
        func isYear(_ row: Int) -> Bool { Int(grid.cell(row, column)).map(years.contains) ?? false }
        return isYear(row) && grid.isNumeric(column, from: row + 1)
            && !(row + 1..<grid.rows.count).contains(where: isYear)
    }

    /// Scores one cell: for a header if it differs in form from the cells below it, and for data if it resembles them.
    private mutating func compare(_ grid: CellGrid, _ row: Int, _ column: Int, _ below: Range<Int>) {
        let cell = grid.cell(row, column)
        let kind = grid.kind(row, column)
        if grid.isNumeric(column, from: below.lowerBound) {
            if kind == .text { headerScore += 1 }
            if kind == .number { dataScore += 1 }
            // The index of a data frame has no name.
            if kind == .empty, column == 0, below.allSatisfy({ grid.kind($0, 0) == .number }) { headerScore += 1 }
            return
        }
        guard kind == .text || kind == .number else { return }
        if Self.commonNames.contains(cell.lowercased()) { headerScore += 1 }
        let others = below.lazy.map { grid.cell($0, column) }.filter { !$0.isEmpty }
        if Self.isName(cell, overProse: Array(others)) { headerScore += 1 }
        if let typical = Self.commonPattern(others) {
            if CellKind.pattern(cell) == typical { dataScore += 1 } else if kind == .text { headerScore += 1 }
        } else if others.contains(cell)
            || Self.isSentence(cell) && others.count(where: Self.isSentence) * 2 > others.count
            || grid.width < 3 && Self.isText(cell, like: Array(others))
        {
            dataScore += 1
        }
    }

    /// Common column names, which help when both the header and the values are text.
    private static let commonNames: Set<String> = [
        "id", "name", "text", "label", "class", "category", "sentence", "title", "target", "question", "answer",
        "content", "date", "split", "review", "comment", "sentiment", "description", "url", "path", "file", "filename",
    ]

    /// The digit pattern that at least 90% of the cells share, as in a column of dates.
    private static func commonPattern(_ cells: some Collection<String>) -> [UInt8]? {
        guard let first = cells.lazy.compactMap(CellKind.pattern).first, cells.count > 1 else { return nil }
        return cells.count { CellKind.pattern($0) == first } * 10 >= cells.count * 9 ? first : nil
    }

    /// Whether a cell is one word in lower case, such as `comments`, above many texts of which none is like that.
    private static func isName(_ cell: String, overProse others: [String]) -> Bool {
        func isIdentifier(_ text: String) -> Bool { text.allSatisfy { $0.isASCII && $0.isLowercase || $0 == "_" } }
        return isIdentifier(cell) && others.count >= 20 && !others.contains(where: isIdentifier)
            && others.count { $0.utf8.count { $0 == .space } >= 2 } * 4 >= others.count * 3
    }

    private static func isSentence(_ cell: String) -> Bool {
        guard let last = cell.last else { return false }
        return ".!?".contains(last) && cell.contains(" ")
    }

    /// Whether a cell resembles the texts below it, in word count or in a leading number. Column names are shorter, or
    /// are questions.
    private static func isText(_ cell: String, like others: [String]) -> Bool {
        func number(_ cell: String) -> [UInt8]? {
            cell.firstIndex(of: " ").flatMap { CellKind.pattern(String(cell[..<$0])) }
        }
        guard let first = others.first else { return false }
        if let typical = number(first), others.allSatisfy({ number($0) == typical }) {
            return number(cell) == typical
        }
        func wordCount(_ cell: String) -> Int {
            // Chinese and Japanese words have about two characters, and no spaces between them.
            cell.split(separator: " ").count + cell.unicodeScalars.count { $0.value > 0x3000 } / 2
        }
        let typical = others.map(wordCount).sorted()[others.count / 2]
        return min(wordCount(cell), typical) > 3 && wordCount(cell) * 2 >= typical && cell.last != "?"
    }

    /// Whether a row's numbers are years or count up from 0 or 1, which suggests column names.
    private static func isSequence(_ grid: CellGrid, _ row: Int) -> Bool {
        let cells = grid.rows[row].indices.filter { grid.kind(row, $0) == .number }.map { grid.cell(row, $0) }
        let numbers = cells.compactMap { Int($0) }
        guard numbers.count == cells.count, numbers.count > 0 else { return false }
        if numbers.count > 1, numbers.allSatisfy(years.contains), Set(numbers).count == numbers.count {
            return true
        }
        // The index of a data frame leaves the first cell empty.
        let isDataFrame = grid.kind(row, 0) == .empty && numbers[0] == 0
        return (isDataFrame || numbers.count > 2 && 0...1 ~= numbers[0])
            && numbers == Array(numbers[0]..<numbers[0] + numbers.count)
    }
}
