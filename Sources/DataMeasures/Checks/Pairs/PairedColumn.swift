internal import CoreAlgorithms
internal import DatasetReader
internal import Statistics
internal import TableIO

/// A column prepared for pairwise comparison, holding the sampled rows in canonical order.
struct PairedColumn: Sendable {
    enum Kind: Sendable {
        /// `order` has the rows that have a value, sorted by it.
        case numbers([Double], order: [Int32])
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
            let order = Ranks.order(of: numbers)
            let sorted = order.map { numbers[Int($0)] }
            hasMissing = order.count < numbers.count
            kind = .numbers(numbers, order: order)
            (codes, codeCount) = Self.binned(numbers, sorted)
        case .categories(let values):
            let rowCodes = values.codes[0]
            hasMissing = rowCodes.contains { $0 < 0 }
            kind = .categories
            codes = rowCodes
            codeCount = values.count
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
        return (.tabulating(numbers.count) { numbers[$0].isNaN ? -1 : Int32(bins.bin(of: numbers[$0])) }, bins.count)
    }

    var numbers: [Double]? {
        guard case .numbers(let numbers, _) = kind else { return nil }
        return numbers
    }
}

/// The correlations between the numeric columns that lack no value.
struct CompleteCorrelations: Sendable {
    let pearson: [[Double?]]
    private let spearman: [[Double?]]
    private var indices: [String: Int] = [:]

    init(_ columns: [PairedColumn]) {
        var values: [[Double]] = []
        var allRanks: [[Float]] = []
        for column in columns where !column.hasMissing {
            guard case .numbers(let numbers, let order) = column.kind else { continue }
            indices[column.name] = values.count
            values.append(numbers)
            // Single precision holds the ranks of a sample exactly.
            allRanks.append(Ranks(numbers, order: order).ranks.map { Float($0) })
        }
        pearson = Correlation.matrix(values)
        spearman = Correlation.matrix(allRanks)
    }

    subscript(a: PairedColumn, b: PairedColumn) -> (pearson: Double?, spearman: Double?)? {
        guard let row = indices[a.name], let column = indices[b.name] else { return nil }
        return (pearson[row][column], spearman[row][column])
    }
}
