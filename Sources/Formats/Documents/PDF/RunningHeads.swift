/// Finds page numbers, and the headers and footers that run through a document.
///
/// They stand apart at the top or bottom of a page, and repeat their text or count with the pages.
enum RunningHeads {
    /// A row of one or more lines at the edge of a page.
    private struct Row {
        let page: Int
        let lines: [Int]
        let text: String
        /// The distance from the nearer edge, in steps of three points. Negative at the bottom.
        let position: Int

        /// What it has in common with the running head of another page.
        var marks: [String] {
            let numbers = text.split { $0.isWhitespace || "/|".contains($0) }.compactMap {
                $0.count <= 5 ? Int($0) : nil
            }
            return ["\(position) \(text)"] + Set(numbers).map { "\(position) page + \($0 - page)" }
        }
    }

    /// The share of a page's height in which they can be.
    private static let margin = 0.2
    private static let maxLength = 200

    /// Removes them from the pages, and returns their texts.
    static func remove(from pages: inout [PDFPage], bodySize: Double) -> [String] {
        let rows = pages.indices.flatMap { page in
            PDFDirection.allCases.flatMap {
                edgeRows(of: pages[page].lines, running: $0, page: page, bodySize: bodySize)
            }
        }
        var pagesByMark: [String: Set<Int>] = [:]
        for row in rows {
            for mark in row.marks { pagesByMark[mark, default: []].insert(row.page) }
        }
        // In a longer document, two pages may begin alike by chance.
        let minRepeats = pages.count < 8 ? 2 : 3
        func runs(_ row: Row) -> Bool {
            // Left and right pages have different heads.
            isPageNumber(row.text)
                || row.marks.contains { mark in
                    let others = pagesByMark[mark] ?? []
                    return others.count >= minRepeats && [-2, -1, 1, 2].contains { others.contains(row.page + $0) }
                }
        }
        // Where most rows run, so does the title of a short section that appears once.
        let running = Dictionary(grouping: rows, by: \.position).values.flatMap { rows in
            let found = rows.filter(runs)
            return found.count >= 3 && found.count * 3 >= rows.count * 2 ? rows : found
        }
        for (page, rows) in Dictionary(grouping: running, by: \.page) {
            let removed = Set(rows.flatMap(\.lines))
            pages[page].lines = pages[page].lines.enumerated().filter { !removed.contains($0.offset) }.map(\.element)
        }
        return running.sorted { ($0.page, $0.lines[0]) < ($1.page, $1.lines[0]) }.map(\.text)
    }

    /// The rows at the top and the bottom, up to three each, that a gap sets apart from the body.
    private static func edgeRows(of lines: [PDFLine], running direction: PDFDirection, page: Int, bodySize: Double)
        -> [Row]
    {
        let rows = lines.indices.filter { lines[$0].direction == direction }
            .sorted { lines[$0].baseline < lines[$1].baseline }.chains { lines[$1].baseline - lines[$0].baseline < 2 }
        return [true, false].flatMap { isTop -> [Row] in
            let ordered = isTop ? rows : rows.reversed()
            let distances = ordered.prefix(4).map {
                isTop ? lines[$0[0]].baseline : lines[$0[0]].pageHeight - lines[$0[0]].baseline
            }
            let outer = zip(ordered.prefix(3), distances).prefix { row, distance in
                distance <= margin * lines[row[0]].pageHeight && row.contains { lines[$0].size <= 1.3 * bodySize }
                    && row.reduce(0) { $0 + lines[$1].shape.width } <= maxLength
            }
            let last = outer.indices.last {
                $0 + 1 == distances.count || distances[$0 + 1] - distances[$0] > 1.8 * bodySize
            }
            return outer.prefix(last.map { $0 + 1 } ?? 0).map { row, distance in
                Row(
                    page: page, lines: row, text: row.map { lines[$0].text }.joined(separator: " "),
                    position: (Int(max(distance, 0) / 3) + 1) * (isTop ? 1 : -1))
            }
        }
    }

    /// Matches `7`, `- 7 -`, `vii`, `7/12` and `Page 7 of 12`.
    private static func isPageNumber(_ text: String) -> Bool {
        let words = text.split { " \t-–—/|[]".contains($0) }
        let numbers = words.filter { !["page", "of"].contains($0.lowercased()) }
        return (1...(words.count > 2 || text.contains("/") ? 2 : 1)).contains(numbers.count)
            && numbers.allSatisfy {
                $0.count <= 3 && $0.allSatisfy(\.isNumber) || $0.count <= 5 && $0.allSatisfy("ivx".contains)
            }
    }
}
