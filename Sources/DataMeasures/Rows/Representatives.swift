/// Chooses which of a split's near duplicates stay, so that every surplus row directly resembles a row that stays.
///
/// Similarity is not transitive: the ends of a chain of overlapping texts have nothing in common. Keeping one row of
/// each connected cluster would therefore lose content. Instead, rows are taken in order, and a row stays unless it
/// resembles an earlier row that stays.
struct Representatives {
    /// Two classes. A class is a set of rows that are all alike, such as identical texts.
    typealias Pair = (a: Int32, b: Int32)

    /// For each surplus row, the row that stays in its place.
    private var keptRows: [Int: Int] = [:]

    /// - Parameters:
    ///   - classOfRow: The class of each row, or -1 for a row that resembles nothing.
    ///   - near: The classes that resemble each other.
    ///   - contained: The classes `a` that `b` makes redundant, but not the other way round.
    ///   - prefersHubs: Whether rows with more neighbours are taken first. That suits a search that pairs each row only
    ///     with its nearest neighbour, because the variants of a text are then linked only through that text.
    init(classOfRow: [Int32], near: [Pair], contained: [Pair] = [], prefersHubs: Bool = false) {
        var neighbours: [Int32: [Int32]] = [:]
        for (a, b) in near {
            neighbours[a, default: []].append(b)
            neighbours[b, default: []].append(a)
        }
        let classCount = Int(((near + contained).flatMap { [$0.a, $0.b] } + classOfRow).max() ?? -1) + 1
        // For each class, its first row if that stays.
        var ownRows = [Int?](repeating: nil, count: classCount)
        // For each class, the row that stays in place of its rows.
        var representatives = ownRows
        var rows = classOfRow.indices.filter { classOfRow[$0] >= 0 }
        if prefersHubs {
            func degree(_ row: Int) -> Int { neighbours[classOfRow[row]]?.count ?? 0 }
            rows.sort { (degree($1), $0) < (degree($0), $1) }
        }
        for row in rows {
            let code = classOfRow[row]
            let rowClass = Int(code)
            if representatives[rowClass] == nil {
                representatives[rowClass] = neighbours[code]?.compactMap { ownRows[Int($0)] }.min()
            }
            if let kept = representatives[rowClass] {
                keptRows[row] = kept
            } else {
                ownRows[rowClass] = row
                representatives[rowClass] = row
            }
        }
        // A contained row stays if it represents other rows, which need not be contained themselves.
        let representing = Set(keptRows.values)
        let redundant = contained.compactMap { pair -> (row: Int, container: Int)? in
            guard let row = ownRows[Int(pair.a)], let container = ownRows[Int(pair.b)] else { return nil }
            return representing.contains(row) ? nil : (row, container)
        }
        let redundantRows = Set(redundant.map(\.row))
        for (row, container) in redundant where !redundantRows.contains(container) {
            keptRows[row] = min(container, keptRows[row] ?? container)
        }
    }

    /// Returns the split's flagged rows, of which exactly the represented ones are surplus.
    func marking(_ rows: [FlaggedRow]) -> [FlaggedRow] {
        rows.map { flagged in
            var flagged = flagged
            flagged.keptRow = keptRows[flagged.row].map { Int32($0) }
            flagged.isSurplus = flagged.keptRow != nil
            return flagged
        }
    }
}
