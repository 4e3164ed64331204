internal import CoreAlgorithms
internal import Foundation

extension TraitColumn {
    /// The rows in which each of two cells is written like the other's column, as when a prompt and its reply were swapped.
    ///
    /// Naive Bayes on traits and tokens tells the columns apart. The rows that it places the wrong way round must lie
    /// beyond a gap: they are more than those that it cannot place.
    package func cells(swappedWith other: TraitColumn) -> [Int] {
        guard isText, other.isText, min(filledCount, other.filledCount) >= Minority.minCells else { return [] }
        let own = evidence(against: other)
        let others = other.evidence(against: self)
        let rows = (0..<count).filter { !bags[$0].isEmpty && !other.bags[$0].isEmpty }
        let scores = zip(own, others).map(+)
        let usual = SampleColumn(name, numbers: scores).median(of: rows)
        let swapped = rows.filter { scores[$0] < -usual / 2 && own[$0] < 0 && others[$0] < 0 }
        let unclear = rows.count { abs(scores[$0]) < usual / 4 }
        return usual > 0 && swapped.count >= max(5, rows.count / 200, unclear) ? swapped : []
    }

    /// For each cell, the mean log odds of its traits and tokens for this column. The cell itself is not counted.
    private func evidence(against other: TraitColumn) -> [Double] {
        func odds(_ own: Int, _ others: Int) -> Double {
            log(Double(own) / Double(filledCount)) - log(Double(others + 1) / Double(other.filledCount))
        }
        let weights = frequencies.indices.map { token in
            odds(frequencies[token], other.vocabulary[vocabulary.keys[token]].map { other.frequencies[$0] } ?? 0)
        }
        var sums = bags.map { $0.reduce(0) { $0 + weights[$1] } }
        var sizes = bags.map { Double($0.count) }
        for (trait, cells) in zip(index.traits, index.cells) {
            let weight = odds(cells.count, other.index.count(of: trait))
            for cell in cells {
                sums[cell] += weight
                sizes[cell] += 1
            }
        }
        return zip(sums, sizes).map(/)
    }
}
