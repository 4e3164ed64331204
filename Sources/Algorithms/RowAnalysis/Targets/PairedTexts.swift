/// Whether targets are more like their own inputs than like other rows' inputs, by their words and by their lengths.
package struct PairedTexts: Sendable {
    /// For words and for lengths: the share of rows whose own target fits better than another's, minus the share in
    /// which it fits worse. Shuffled targets give 0.
    private let leads: [Double]
    /// An upper bound on the standard error of a lead.
    private let error: Double

    /// - Parameters:
    ///   - rows: Those that have both texts.
    ///   - words: The inputs of all rows, and then their targets. The lengths are in the same order.
    package init(rows: [Int], words: SampleWords, lengths: [Int]) {
        let count = lengths.count / 2
        var comparer = SampleWords.Comparer(words)
        let ranks = [0, count].map { start in SampleColumn("", numbers: rows.map { Double(lengths[start + $0]) }).ranks
        }
        func lead(_ fit: (_ input: Int, _ target: Int) -> Double) -> Double {
            let wins = rows.indices.reduce(0.0) { sum, own in
                let gain = fit(own, own) - fit(own, (own + rows.count / 2) % rows.count)
                return sum + (gain > 0 ? 1 : gain < 0 ? -1 : 0)
            }
            return wins / Double(max(1, rows.count))
        }
        leads = [
            lead { comparer.similarity(of: rows[$0], to: CollectionOfOne(count + rows[$1])) },
            lead { -abs(ranks[0][$0] - ranks[1][$1]) },
        ]
        error = 1 / Double(max(1, rows.count)).squareRoot()
    }

    package var seemUnrelated: Bool { leads.allSatisfy { $0 < 3 * error } }

    /// Whether these texts seem unrelated, while others show that texts of this kind fit one another far better.
    package func lackTheFit(of others: PairedTexts) -> Bool {
        seemUnrelated
            && zip(leads, others.leads).contains { own, other in
                other - 2 * others.error > 2 * (max(0, own) + 2 * error)
            }
    }
}
