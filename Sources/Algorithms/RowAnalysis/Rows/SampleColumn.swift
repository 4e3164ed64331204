internal import CoreAlgorithms

/// The numbers or categories of one column in a sample of rows.
package struct SampleColumn: Sendable {
    package let name: String
    /// Nil for categories. Missing cells are NaN.
    package let numbers: [Double]?
    /// Each row's position among the distinct values, in ascending order. Missing cells are negative.
    package let codes: [Int]
    /// The number of rows with each distinct value.
    package let counts: [Int]

    /// - Parameter numbers: Those that are not finite count as missing.
    package init(_ name: String, numbers: [Double]) {
        var (codes, counts) = ([Int](repeating: -1, count: numbers.count), [Int]())
        var last = Double.nan
        for row in RadixSort.sortedIndices(numbers.map { SortKey.of($0.isFinite ? $0 : 0) }).map(Int.init)
        where numbers[row].isFinite {
            if numbers[row] != last { counts.append(0) }
            (last, codes[row]) = (numbers[row], counts.count - 1)
            counts[counts.count - 1] += 1
        }
        (self.name, self.codes, self.counts) = (name, codes, counts)
        self.numbers = numbers.map { $0.isFinite ? $0 : .nan }
    }

    package init(_ name: String, codes: [Int], count: Int) {
        var counts = [Int](repeating: 0, count: count)
        for code in codes where code >= 0 { counts[code] += 1 }
        (self.name, numbers, self.codes, self.counts) = (name, nil, codes, counts)
    }

    /// The share of values below each row's, counting equal ones half. NaN for missing cells.
    var ranks: [Double] {
        let total = Double(counts.reduce(0, +))
        var below = 0
        let ofValue = counts.map { count in
            defer { below += count }
            return (Double(below) + Double(count) / 2) / total
        }
        return codes.map { $0 < 0 ? .nan : ofValue[$0] }
    }

    /// The categories, or the numbers in quantile bins. The last bin holds the missing cells.
    func bins(quantiles: Int) -> (codes: [Int], count: Int) {
        guard numbers != nil, counts.count > quantiles else {
            return (codes.map { $0 < 0 ? counts.count : $0 }, counts.count + 1)
        }
        return (ranks.map { $0.isNaN ? quantiles : Int($0 * Double(quantiles)) }, quantiles + 1)
    }

    /// Whether the values could name something: they are words or whole numbers.
    package var isDiscrete: Bool { numbers?.allSatisfy { $0.isNaN || $0 == $0.rounded() } ?? true }

    /// The number of the given rows that have each value.
    func counts(in rows: some Sequence<Int>) -> [Int] {
        var counts = [Int](repeating: 0, count: counts.count)
        for row in rows where codes[row] >= 0 { counts[codes[row]] += 1 }
        return counts
    }

    /// The numbers of the given rows in ascending order, without missing ones.
    package func sortedNumbers(in rows: some Sequence<Int>) -> [Double] {
        guard let numbers else { return [] }
        return RadixSort.sorted(rows.map { numbers[$0] }.filter { !$0.isNaN })
    }
}
