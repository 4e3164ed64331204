/// Joins the lines of a PDF into paragraphs, across columns and pages.
struct PDFParagraphs {
    /// A line in its surroundings.
    private struct Placed {
        let line: PDFLine
        /// One-based.
        let page: Int
        /// The left and right edges of the lines around it.
        let column: (left: Double, right: Double)

        /// Whether a line ends because the first word of `next` does not fit.
        func isFull(before next: PDFLine) -> Bool {
            let word = (next.right - next.left) * Double(next.shape.firstWordWidth + 1) / Double(next.shape.width)
            let slack = max(column.right - line.right, 0)
            // Flush right, as Hebrew and Arabic are, a short line leaves its room on the left.
            let room = line.isRightToLeft ? line.left - column.left : slack
            return column.right - column.left >= 10 * line.size && room <= word + 2 * line.size
        }
    }

    private enum Link { case wrap, lineBreak, none }

    private static let minLeading = 1.2

    private(set) var paragraphs: [Paragraph] = []
    private(set) var hyphenation: Hyphenation
    /// For each font size, the usual distance between the lines of a paragraph, as a multiple of it.
    private let leadings: [Double: Double]
    /// The paragraph that the previous line went into.
    private var current = 0
    /// A paragraph that stopped within a sentence, for a footnote or a figure, with its last line.
    private var interrupted: (paragraph: Int, end: Placed)?
    /// Whether the previous line continued a sentence.
    private var isAfterWrap = false
    private let bodySize: Double
    /// The latest line that is not in small print.
    private var lastLargeLine: Placed?

    init(_ pages: [PDFPage], bodySize: Double) {
        let lines = pages.flatMap(\.lines)
        self.bodySize = bodySize
        hyphenation = Hyphenation(lines)
        leadings = Self.leadings(of: lines)
        var previous: Placed?
        for (index, page) in pages.enumerated() {
            for line in Self.place(page.lines, page: index + 1) {
                add(line, after: previous)
                previous = line
                if !isSmall(line.line) { lastLargeLine = line }
            }
        }
    }

    private mutating func add(_ placed: Placed, after previous: Placed?) {
        let line = placed.line
        var link = previous.map { self.link($0, placed) } ?? .none
        if link == .none, let (paragraph, end) = interrupted, resumes(end, placed) {
            (current, link, interrupted) = (paragraph, .wrap, nil)
        } else if link == .none, let previous, !isSmall(previous.line), !previous.line.shape.endsSentence,
            !previous.line.isRow, previous.isFull(before: line), isAfterWrap || isSmall(line)
        {
            interrupted = (current, previous)
        } else if link == .wrap, !isSmall(line), interrupted?.end.page == placed.page {
            // Other prose goes on below it, so it was not cut off.
            interrupted = nil
        }
        isAfterWrap = link == .wrap
        if link == .none {
            let isItem = line.shape.startsWithBullet || line.utf8[...].isListItem
            paragraphs.append(Paragraph(kind: isItem ? .list : line.isRow ? .table : .paragraph, utf8: []))
            current = paragraphs.count - 1
        }
        if paragraphs[current].pages.last?.page != placed.page {
            let offset = paragraphs[current].utf8.count
            paragraphs[current].pages.append(PageMark(offset: offset, page: placed.page))
        }
        switch link {
        case .wrap: hyphenation.join(&paragraphs[current].utf8, line.utf8.map { $0 == 0x09 ? 0x20 : $0 })
        case .lineBreak: paragraphs[current].utf8 += [0x0A] + line.utf8
        case .none: paragraphs[current].utf8 = line.utf8
        }
    }

    private func isSmall(_ line: PDFLine) -> Bool { line.size < 0.94 * bodySize }

    /// How a line follows the one before it.
    private func link(_ previous: Placed, _ placed: Placed) -> Link {
        let (last, line) = (previous.line, placed.line)
        guard line.direction == last.direction, line.hasSize(of: last), !line.shape.startsWithBullet else {
            return .none
        }
        let isFull = previous.isFull(before: line)
        let runsOn = !last.shape.endsSentence && line.shape.startsLowercase
        if line.isRow || last.isRow && !(isFull && runsOn) { return .none }
        let isInItem = paragraphs[current].kind == .list
        if line.utf8[...].isListItem, isInItem || !isFull || last.shape.endsSentence || last.shape.endsClause {
            return .none
        }
        let drop = (line.baseline - last.baseline) / line.size
        guard placed.page == previous.page, drop > 0 else {
            // The next column or page.
            let isIndented = line.isIndented(from: placed.column)
            return isFull && (runsOn || !last.shape.endsSentence && !isIndented) ? .wrap : .none
        }
        let leading = leadings[line.size.rounded()] ?? Self.minLeading
        guard drop <= leading * 1.2 || isFull && runsOn && drop <= leading * 1.6, line.left < last.right,
            line.right > last.left || isFull
        else { return .none }
        if last.shape.endsSentence {
            let isIndented = line.isIndented(from: (last.left, last.right)) && !isInItem
            return isFull && !isIndented ? .wrap : .none
        }
        return isFull ? .wrap : .lineBreak
    }

    /// Whether a line takes up a sentence that ended another column or page.
    private func resumes(_ end: Placed, _ placed: Placed) -> Bool {
        let (last, line) = (end.line, placed.line)
        guard line.hasSize(of: last), line.direction == last.direction, !line.isRow,
            placed.page == end.page + 1
                || placed.page == end.page && line.baseline < last.baseline && line.left > last.right
        else { return false }
        // If only smaller print came between, the sentence may also go on with a name.
        let isAfterNotes = lastLargeLine.map { $0.page == end.page && $0.line.baseline == last.baseline } ?? false
        return line.shape.startsLowercase || isAfterNotes && link(end, placed) == .wrap
    }

    private static func place(_ lines: [PDFLine], page: Int) -> [Placed] {
        lines.indices.map { index in
            let line = lines[index]
            let near = lines[max(index - 4, 0)...min(index + 4, lines.count - 1)].filter {
                $0.hasSize(of: line) && !$0.isRow && abs($0.left - line.left) < 4 * line.size
                    || line.isRightToLeft && abs($0.right - line.right) < 4 * line.size
            }
            let rights = (near.map(\.right) + (line.isRow ? [line.right] : [])).sorted()
            // One line may stick out into the margin.
            let right = rights[max(rights.count - (rights.count >= 5 ? 2 : 1), 0)]
            return Placed(line: line, page: page, column: (near.map(\.left).min() ?? line.left, right))
        }
    }

    /// Measured between lines within sentences.
    private static func leadings(of lines: [PDFLine]) -> [Double: Double] {
        var drops: [Double: [Double]] = [:]
        for (line, next) in zip(lines, lines.dropFirst()) where line.hasSize(of: next) && !line.isRow {
            let drop = (next.baseline - line.baseline) / next.size
            let minWidth = line.text.unicodeScalars.last?.isWide == true ? 20 : 30
            let runsOn = line.shape.width >= minWidth && !line.shape.endsSentence && !next.shape.startsCapitalised
            if runsOn, (0.8...3).contains(drop) { drops[next.size.rounded(), default: []].append(drop) }
        }
        return drops.mapValues { max($0.sorted()[$0.count / 2], minLeading) }
    }
}
