internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce

extension CellSample {
    /// If distinct rows occur this many times on average, they may be the combinations of a few categories.
    private static let minCategoryRepeats = 10
    /// A label with more values is not examined class by class.
    private static let maxClasses = 1000

    /// The expected number of coincidentally equal row pairs in the whole table, divided by the observed number.
    ///
    /// Copies multiply the near misses along with the equal pairs. So the result is checked against the distinct rows,
    /// which no copying changes.
    ///
    /// - Parameters:
    ///   - totalRows: The size of the table that this is a sample of.
    ///   - label: The index of the label in `cells`.
    func chanceShare(_ repeats: RowRepeats, totalRows: Int, label: Int?, threads: Int) -> Double {
        let (distinct, repeated) = distinct
        if repeats.groups * Self.minCategoryRepeats <= totalRows, distinct.possibleRows <= Double(totalRows) {
            return 1
        }
        let samplingRate = Double(rowCount) / Double(totalRows)
        let observed = repeats.pairs * samplingRate * samplingRate
        // Coincidental duplicates would also occur within a split.
        let expected = chancePairs(usesSteps: repeats.recurWithinSplit, sufficient: observed, threads: threads)
        guard expected > 0, !hasOversampledClass(label, threads: threads) else { return 0 }
        // Twice the pairs among distinct rows is the number of those that a second, independent table would also have.
        // No more than that many occur twice by chance.
        let amongDistinct = distinct.chancePairs(usesSteps: true, sufficient: Double(repeated) / 2, threads: threads)
        let areCopied = ChanceMatches.exceeds(repeated, expected: 2 * amongDistinct + 1)
        return (areCopied ? min(expected, amongDistinct) : expected) / observed
    }

    /// Whether most rows of one class repeat, and far more than its own distinct rows explain. In the whole table, the
    /// chance matches of the other classes can hide that.
    private func hasOversampledClass(_ label: Int?, threads: Int) -> Bool {
        guard let classes = label.map({ HashGroups.sorted(cells[$0].elements) }),
            (2...Self.maxClasses).contains(classes.count)
        else { return false }
        return classes.contains { rows in
            let (distinct, repeated) = taking(rows.map { Int($0) }).distinct
            guard 2 * repeated > distinct.rowCount else { return false }
            let pairs = distinct.chancePairs(usesSteps: true, sufficient: Double(repeated) / 2, threads: threads)
            // A class has fewer near misses to go by, so it gets a wider margin.
            return ChanceMatches.exceeds(repeated, expected: 2 * pairs + 5)
                && distinct.possibleRows > Double(rows.count)
        }
    }

    /// The expected number of coincidentally equal pairs in the sample.
    ///
    /// - Parameter sufficient: An estimate at which no further method is tried.
    private func chancePairs(usesSteps: Bool, sufficient: Double, threads: Int) -> Double {
        let cells = cells.map(\.elements)
        let byNearMisses = cells.count > 1 ? ChancePairs.expected(cells, threads: threads) : 0
        guard usesSteps, byNearMisses < sufficient else { return byNearMisses }
        let bySteps = parallelMap(numbers.count, threads: threads) { index -> Double in
            steps(index)?.expected(cells[index], others: cells.indices.filter { $0 != index }.map { cells[$0] }) ?? 0
        }
        return max(byNearMisses, bySteps.max() ?? 0)
    }

    /// The number of rows that the columns' values can form.
    private var possibleRows: Double { cells.indices.reduce(1) { $0 * possibleValues(in: $1) } }

    private func possibleValues(in column: Int) -> Double {
        let sizes = HashGroups.sorted(cells[column].elements).map { Double($0.count) }
        // The flags of a one-hot encoding exclude one another. Counting a rare flag for less allows for that.
        if sizes.count == 2 { return Double(rowCount * rowCount) / (sizes[0] * sizes[0] + sizes[1] * sizes[1]) }
        // A measurement could also have had any value in between.
        return (sizes.count > FeatureKind.alwaysCategorical ? steps(column)?.span : nil) ?? Double(sizes.count)
    }

    private func steps(_ column: Int) -> StepNeighbours? {
        column < numbers.count ? numbers[column].flatMap { StepNeighbours($0.elements) } : nil
    }
}
