/// A trait that is common in one split and almost absent from another, or nearly universal in only one.
package struct TraitGap {
    package let trait: Trait
    package let shares: (base: Double, other: Double)

    private static let minCells = 30

    /// The largest gaps that do not repeat one another, at most three.
    package static func between(_ base: TraitColumn, _ other: TraitColumn) -> [TraitGap] {
        let sizes = [base, other].map { Double($0.filledCount) }
        guard base.isText, other.isText, base.kind == .prose || other.kind == .prose,
            [base, other].allSatisfy({ Set($0.codes).count >= minCells })
        else { return [] }
        // Many cells with one text are one piece of evidence.
        let traits = [base, other].flatMap { column in
            column.index.entries(within: (column.filledCount / 7)...)
                .filter { entry in Set(entry.cells.prefix(300).map { column.codes[$0] }).count >= 8 }.map(\.trait)
        }
        let gaps = traits.map {
            TraitGap(
                trait: $0,
                shares: (Double(base.index.count(of: $0)) / sizes[0], Double(other.index.count(of: $0)) / sizes[1]))
        }
        var found: [TraitGap] = []
        for gap in gaps.filter({ $0.isWide(cells: sizes.min()!) }).sorted(by: { $0.weight > $1.weight })
        where !found.contains(where: gap.repeats) {
            found.append(gap)
        }
        return Array(found.prefix(3))
    }

    private func isWide(cells: Double) -> Bool {
        let low = min(shares.base, shares.other)
        let high = max(shares.base, shares.other)
        if case .contains = trait, low == 0, high >= 0.15, high * cells >= 50 { return true }
        return high >= 0.3 && low <= high / 20 || low <= 0.7 && 1 - high <= (1 - low) / 50
    }

    private var weight: Double { abs(shares.base - shares.other) + trait.clarity }

    private func repeats(_ earlier: TraitGap) -> Bool {
        switch (earlier.trait, trait) {
        case (.contains(let known), .contains(let one)), (.contains(let known), .first(let one)),
            (.contains(let known), .last(let one)):
            known.code == one.code
        case (.contains(let known), .pair(let one, let next)): known.code == one.code || known.code == next.code
        case (.pair, .pair), (.begins, .begins), (.begins, .first), (.first, .first), (.ends, .ends), (.ends, .last),
            (.last, .last):
            true
        default: false
        }
    }
}
