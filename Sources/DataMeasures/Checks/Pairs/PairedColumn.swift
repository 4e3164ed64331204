internal import CoreAlgorithms
internal import DatasetReader
internal import Statistics
internal import TableIO

/// A column prepared for pairwise comparison, holding the sampled rows in canonical order.
struct PairedColumn: Sendable {
    enum Kind: Sendable {
        /// `ranks` is empty if any value is missing, because ranks then depend on the rows that a pair has in common.
        case numbers([Double], ranks: [Double])
        case categories
    }

    let name: String
    let kind: Kind
    /// Each row's category or decile. Missing values are negative.
    let codes: [Int32]
    let codeCount: Int
    let hasMissing: Bool

    private static let maxBins = 10

    /// Returns `nil` if the column is constant.
    init?(_ feature: Feature) {
        guard feature.isVaried else { return nil }
        name = feature.name
        switch feature.cells {
        case .numbers(let tables):
            let numbers = tables[0]
            let sorted = RadixSort.sorted(numbers.filter { !$0.isNaN })
            hasMissing = sorted.count < numbers.count
            kind = .numbers(numbers, ranks: hasMissing ? [] : Ranks(numbers).ranks)
            (codes, codeCount) = Self.binned(numbers, sorted)
        case .categories(let values):
            let rowCodes = values.codes[0]
            hasMissing = rowCodes.contains { $0 < 0 }
            kind = .categories
            (codes, codeCount) = (rowCodes, values.count)
        }
    }

    /// Bins numbers into deciles, or by value if there are at most ten distinct values.
    private static func binned(_ numbers: [Double], _ sorted: [Double]) -> ([Int32], Int) {
        var distinct = [sorted[0]]
        for number in sorted where number != distinct[distinct.count - 1] {
            distinct.append(number)
            if distinct.count > maxBins { break }
        }
        let hasFew = distinct.count <= maxBins
        let bins = hasFew ? QuantileBins(distinct, bins: distinct.count) : QuantileBins(sorted, bins: maxBins)
        return (numbers.map { $0.isNaN ? -1 : Int32(bins.bin(of: $0)) }, bins.count)
    }

    var numbers: [Double]? {
        guard case .numbers(let numbers, _) = kind else { return nil }
        return numbers
    }
}
