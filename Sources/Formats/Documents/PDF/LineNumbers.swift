/// A number that stands apart at one end of a line, or on its own.
struct MarginNumber {
    let value: Int
    let left: Double
    let right: Double
    let baseline: Double
    /// The index of its line on the page.
    let line: Int
    /// That line without the number.
    let rest: PDFLine?
}

/// Finds the numbers that manuscripts, bills and court papers have beside their lines.
///
/// Tables, lists and numbered paragraphs also count in a column, but their numbers do not interrupt sentences.
enum LineNumbers {
    /// Removes them from the pages, and returns how many there were.
    static func remove(from pages: inout [PDFPage]) -> Int {
        let columns = pages.map { page in
            page.numbers.sorted { $0.left < $1.left }.chains { $1.left < $0.right }.map { Column($0, on: page) }
                .filter(\.isInMargin)
        }
        // A page of titles or with a few lines proves nothing, so it follows the other pages.
        var positions = Set(columns.joined().filter(\.numbersLines).map(\.position))
        let rulers = Dictionary(grouping: columns.joined().filter(\.isRuler), by: \.position)
        positions.formUnion(rulers.filter { $0.value.count >= 2 }.keys)
        var count = 0
        for (index, columns) in columns.enumerated() {
            let numbers = columns.filter { column in (-1...1).contains { positions.contains(column.position + $0) } }
                .flatMap(\.numbers)
            pages[index].lines = pages[index].lines(without: numbers)
            pages[index].numbers = []
            count += numbers.count
        }
        return count
    }

    /// Numbers below each other on one page.
    private struct Column {
        let numbers: [MarginNumber]
        /// Whether they count upwards, in a strip that the page's text leaves free.
        private(set) var isInMargin = false
        /// Whether this page alone shows that they count lines.
        private(set) var numbersLines = false
        /// Whether they count from 1 down the whole page, as on pleading paper.
        private(set) var isRuler = false

        /// In steps of six points.
        var position: Int { Int(numbers[0].right / 6) }

        init(_ unsorted: [MarginNumber], on page: PDFPage) {
            let numbers = unsorted.sorted { $0.baseline < $1.baseline }
            self.numbers = numbers
            let steps = zip(numbers, numbers.dropFirst()).map { $1.value - $0.value }
            let step = steps.sorted().dropFirst(steps.count / 2).first ?? 1
            guard (1...10).contains(step), steps.count(where: { $0 == step }) * 4 >= steps.count * 3 else { return }
            let lines = page.lines(without: numbers)
            let crossing = lines.count { $0.left < numbers[0].right && $0.right > numbers[0].left }
            // A header and a footer may reach into the margin.
            isInMargin = crossing <= min(2, numbers.count / 3) + lines.count / 20
            guard isInMargin, numbers.count >= (step == 1 ? 3 : 2), lines.count(where: \.isRow) * 2 < lines.count else {
                return
            }

            let heights = Set(numbers.flatMap { number in (-3...3).map { Int(number.baseline) + $0 } })
            let numbered = lines.indices.filter { heights.contains(Int(lines[$0].baseline)) }
            let width = lines.map { $0.right - $0.left }.sorted()[lines.count * 9 / 10]
            let interrupted = numbered.count { $0 > 0 && Self.runsOn(lines[$0 - 1], lines[$0], width: width) }
            let isProse = lines.contains { $0.shape.endsSentence || $0.utf8.contains(". ".utf8) }
            let countsVerses =
                step > 1 && numbers.allSatisfy { $0.value.isMultiple(of: step) }
                && zip(numbered, numbered.dropFirst()).count { $1 - $0 == step } * 2 > steps.count
            numbersLines = countsVerses || isProse && interrupted > 0 && interrupted * 5 >= numbered.count
            isRuler = isProse && step == 1 && numbers[0].value == 1 && numbers.count >= 20
        }

        private static func runsOn(_ line: PDFLine, _ next: PDFLine, width: Double) -> Bool {
            !line.isRow && !line.shape.endsSentence && line.shape.width >= 25 && !next.shape.startsCapitalised
                && line.right - line.left >= (next.shape.startsLowercase ? 0.7 : 0.9) * width
        }
    }
}

extension PDFPage {
    fileprivate func lines(without numbers: [MarginNumber]) -> [PDFLine] {
        var result: [PDFLine?] = lines
        for number in numbers { result[number.line] = number.rest }
        return result.compactMap(\.self)
    }
}
