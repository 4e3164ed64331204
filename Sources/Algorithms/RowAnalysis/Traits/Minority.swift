internal import CoreAlgorithms
internal import Foundation

/// A few texts of a column that share something which the others lack.
///
/// Damage strikes regardless of content. A group that goes with the words, category or length of another column is
/// therefore a kind of example, and is dismissed.
package struct Minority {
    package enum Mark {
        /// What programs write for a missing text.
        case placeholder([UInt8])
        case value([UInt8])
        case ends(head: [UInt8], tail: [UInt8])
        /// The least `TextScanner.repetition`.
        case loops(Double)
        /// Two words of a vocabulary of their own, such as another language's.
        case words(Set<UInt64>, examples: [[UInt8]])
    }

    package let mark: Mark
    let cells: [Int]

    package static let minCells = 100

    /// The minorities of one of the columns, the largest first.
    ///
    /// - Parameter isPlaceholder: Whether a text stands for a missing one.
    package static func all(in index: Int, of columns: [TraitColumn], isPlaceholder: ([UInt8]) -> Bool) -> [Minority] {
        let column = columns[index]
        guard column.kind == .prose, column.filledCount >= minCells else { return [] }
        let sizes = max(15, column.filledCount / 200)...column.filledCount / 5
        let others = columns.indices.filter { $0 != index }.map { columns[$0] }
        // A text that is all of an example repeats as a duplicate, which is another check's finding.
        let hasOtherProse = others.contains { $0.kind == .prose }
        let minRepeats = hasOtherProse ? sizes.lowerBound : max(15, column.filledCount / 50)
        let candidates =
            values(in: column, minRepeats...sizes.upperBound, isPlaceholder)
            + ends(in: column, sizes)
            + [loops(in: column), ownWords(in: column)].compactMap(\.self).filter { sizes.contains($0.cells.count) }
        var taken: Set<Int> = []
        return candidates.sorted { $0.cells.count > $1.cells.count }.filter { group in
            guard 2 * group.cells.count(where: taken.contains) < group.cells.count, !others.contains(where: group.goes)
            else { return false }
            taken.formUnion(group.cells)
            return true
        }
    }

    /// Whether any text, sampled or not, has the mark.
    package func includes(_ text: [UInt8], _ scanner: inout TextScanner) -> Bool {
        switch mark {
        case .placeholder(let value), .value(let value): text == value
        case .ends(let head, let tail): text.starts(with: head) && text.suffix(tail.count).elementsEqual(tail)
        case .loops(let limit): scanner.repetition(of: scanner.tokens(of: text)) > limit
        case .words(let words, _): words.intersection(scanner.tokens(of: text).map(\.key)).count >= 2
        }
    }

    /// A placeholder needs fewer cells, and can be in any share of them.
    private static func values(in column: TraitColumn, _ sizes: ClosedRange<Int>, _ isPlaceholder: ([UInt8]) -> Bool)
        -> [Minority]
    {
        column.index.entries(within: max(3, column.count / 500)...).compactMap { trait, cells in
            guard case .equals(let text) = trait else { return nil }
            if isPlaceholder(text) {
                return Minority(mark: .placeholder(text), cells: cells)
            }
            // Where texts recur by design, as the passages of questions do, one more that recurs is not odd.
            guard sizes.contains(cells.count), 2 * column.codes.max()! > column.filledCount else { return nil }
            return Minority(mark: .value(text), cells: cells)
        }
    }

    /// Groups with a common beginning or end, whose tokens and pairs of tokens the other cells lack.
    private static func ends(in column: TraitColumn, _ sizes: ClosedRange<Int>) -> [Minority] {
        var scanner = TextScanner()
        var seen: Set<[Int]> = []
        return column.index.entries(within: sizes).compactMap { trait, cells in
            switch trait {
            case .begins, .ends: break
            default: return nil
            }
            let (head, tail) = commonEnds(cells.map { column.texts[$0] })
            let runs = [head, tail].map { scanner.tokens(of: $0) }
            var last: CharacterClass?
            scanner.forEachCharacter(in: tail, tail.indices) { character, _, _ in last = character }
            let isWrapped =
                !head.isEmpty && last.map { 2 * column.index.count(of: .last($0)) <= 3 * cells.count } == true
            let limit = cells.count + min(cells.count / 5, column.count / 200)
            let frequencies = 9 * cells.count / 10...limit
            let own = Set(runs.joined().map(\.key)).filter {
                frequencies.contains(column.vocabulary[$0].map { column.frequencies[$0] } ?? 0)
            }
            let needed = (isWrapped ? 1 : own.contains { TextScanner.Token(key: $0).isMark } ? 3 : 6) - own.count
            let pairs = KeyNumbers(runs.flatMap(pairKeys))
            guard pairs.count >= needed, seen.insert(cells).inserted,
                2 * Set(cells.map { column.codes[$0] }).count > cells.count,
                needed <= 0
                    || self.frequencies(of: pairs, in: column, &scanner).count(where: frequencies.contains) >= needed
            else { return nil }
            return Minority(mark: .ends(head: head, tail: tail), cells: cells)
        }
    }

    /// Both consist of whole characters.
    private static func commonEnds(_ texts: [[UInt8]]) -> (head: [UInt8], tail: [UInt8]) {
        let first = texts[0]
        var head = first.count
        var tail = first.count
        for text in texts.dropFirst() {
            head = (0..<head).first { $0 == text.count || text[$0] != first[$0] } ?? head
            tail =
                (0..<tail).first { $0 == text.count || text[text.count - 1 - $0] != first[first.count - 1 - $0] }
                ?? tail
        }
        while head > 0, head < first.count, first[head] & 0xC0 == 0x80 { head -= 1 }
        return (Array(first.prefix(head)), Array(first.suffix(tail).drop { $0 & 0xC0 == 0x80 }))
    }

    private static func pairKeys(_ tokens: [TextScanner.Token]) -> [UInt64] {
        zip(tokens, tokens.dropFirst()).map { ByteHash.hash(word: $0.key, seed: $1.key) }
    }

    private static func frequencies(of pairs: KeyNumbers, in column: TraitColumn, _ scanner: inout TextScanner) -> [Int]
    {
        var counts = [Int](repeating: 0, count: pairs.count)
        for text in column.texts {
            for pair in Set(pairKeys(scanner.tokens(of: text)).compactMap { pairs[$0] }) { counts[pair] += 1 }
        }
        return counts
    }

    /// They must form a cluster beyond a gap, and not be the end of a long tail.
    private static func loops(in column: TraitColumn) -> Minority? {
        let values = column[.repetition]!.numbers!
        let usual = column[.repetition]!.median(of: values.indices)
        let cells = values.indices.filter { values[$0] > 2 * usual }
        return 2 * values.count { $0 > 1.5 * usual } <= 3 * cells.count
            ? Minority(mark: .loops(2 * usual), cells: cells) : nil
    }

    /// The cells with words that occur mostly where the column's common words do not.
    private static func ownWords(in column: TraitColumn) -> Minority? {
        let shares = column[.commonWords]!.numbers!
        let usual = column[.commonWords]!.median(of: shares.indices)
        let counts = column.frequencies(in: shares.indices.filter { shares[$0] < usual / 3 })
        let isOwn = counts.indices.map {
            counts[$0] >= 8 && 5 * counts[$0] >= 3 * column.frequencies[$0] && column.token($0).isWord
        }
        let words = counts.indices.filter { isOwn[$0] }.sorted { counts[$0] > counts[$1] }
        guard words.count >= 3 else { return nil }
        var scanner = TextScanner()
        let examples = words.prefix(4).map { word in
            let text = column.texts[column.bags.firstIndex { $0.contains(word) }!]
            var spelling: [UInt8] = []
            scanner.forEachToken(in: text) { if $0.key == column.token(word).key { spelling = Array(text[$1]) } }
            return spelling
        }
        return Minority(
            mark: .words(Set(words.map { column.token($0).key }), examples: examples),
            cells: shares.indices.filter { column.bags[$0].count { isOwn[$0] } >= 2 })
    }

    /// A rank test of the lengths, and a likelihood ratio for each word or category.
    private func goes(with other: TraitColumn) -> Bool {
        if case .placeholder = mark { return false }
        guard other.kind == .prose || other.kind == .category else { return false }
        let size = Double(cells.count)
        if let ranks = other[.length]?.filledRanks,
            abs(cells.reduce(0) { $0 + ranks[$1] } / size - 0.5) * (12 * size).squareRoot() > 3.5
        {
            return true
        }
        let totals = other.kind == .prose ? other.frequencies : other.frequencies(in: 0..<other.count)
        return zip(other.frequencies(in: cells), totals).contains { count, total in
            let inside = Double(count) / size
            let outside = Double(total - count + 1) / Double(other.count - cells.count + 2)
            guard inside >= 0.3, inside > outside else { return false }
            return size * (inside * log(inside / outside) + (1 - inside) * log(max(1 - inside, 1e-9) / (1 - outside)))
                > 9
        }
    }
}
