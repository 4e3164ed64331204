internal import CoreAlgorithms
package import TextSimilarity

/// The cells of one column for some rows.
package enum CellColumn: Sendable {
    /// Missing cells are NaN.
    case numbers([Double])
    case categories(PackedTexts)

    var count: Int {
        switch self {
        case .numbers(let numbers): numbers.count
        case .categories(let texts): texts.count
        }
    }

    /// A hash of each cell.
    fileprivate var hashes: [UInt64] {
        switch self {
        case .numbers(let numbers):
            .tabulating(numbers.count) {
                ByteHash.hash(word: numbers[$0].isNaN ? .max : (numbers[$0] + 0).bitPattern, seed: 0)
            }
        case .categories(let texts):
            texts.withCells { cells in .tabulating(texts.count) { ByteHash.hash(cells[$0], seed: 0) } }
        }
    }
}

/// Encodes a table row with a code for each cell: a hash of the value, whose low byte is the cell's *rank*.
///
/// A number's rank is that of the nearest quantile, so neither units nor heavy tails matter. A category's rank is part
/// of its hash. Columns with one value are left out.
struct CellEncoder: Codable, Sendable {
    /// Numbers whose ranks differ by at most this much count as equal. That is 1.6 percentiles.
    static let tolerance: UInt8 = 4
    /// What a different category adds to a distance. A number adds the difference of the ranks.
    static let categoryDistance: UInt8 = 64
    /// The mean difference of two random ranks.
    private static let meanRankDifference = 80
    private static let quantileCount = 248
    private static let missingRank: UInt8 = 255

    struct Column: Codable, Sendable {
        /// The index among the source's columns.
        let index: Int
        /// The collision entropy of the values, in bits.
        let entropy: Double
        /// The `orderKey`s of the borders between the quantiles, padded to 255 with the largest. Empty for categories.
        var borders: [Int] = []
        /// The rank of the numbers below each border.
        var ranks: [UInt8] = []

        var isNumeric: Bool { !borders.isEmpty }

        var scale: RowKeys.Scale {
            guard isNumeric else { return .categories }
            return zip(ranks, ranks.dropFirst()).allSatisfy { $1 - $0 > CellEncoder.tolerance }
                ? .discrete : .continuous
        }
    }

    let columns: [Column]
    var keys = RowKeys()
    private(set) var rarity = CellRarity()

    /// - Parameter sample: The columns of some rows of each split.
    init?(learningFrom sample: [[CellColumn]]) {
        columns = sample[0].indices.compactMap { index in Self.column(index, learningFrom: sample.map { $0[index] }) }
        guard !columns.isEmpty else { return nil }
        let encoded = sample.reduce(into: EncodedRows()) { $0.append(encode($1)) }
        keys = RowKeys(learningFrom: encoded, scales: columns.map(\.scale))
        rarity = CellRarity(learningFrom: encoded, width: columns.count)
    }

    /// Distances are divided by this, so that they fit a `TwinMatch`.
    var distanceDivisor: Int { columns.count / 256 + 1 }
    var farDistance: Int { columns.count * Self.meanRankDifference / distanceDivisor }

    private static func column(_ index: Int, learningFrom sample: [CellColumn]) -> Column? {
        let hashes = sample.flatMap(\.hashes)
        guard hashes.contains(where: { $0 != hashes[0] }) else { return nil }
        var numbers: [Double] = []
        for case .numbers(let values) in sample { numbers += values.lazy.filter(\.isFinite) }
        var column = Column(index: index, entropy: collisionEntropy(of: hashes))
        guard !numbers.isEmpty else { return column }
        let sorted = RadixSort.sorted(numbers)
        let quantiles = (0..<quantileCount).map { sorted[$0 * (sorted.count - 1) / (quantileCount - 1)] }
        var start = 0
        for end in 1...quantileCount where end == quantileCount || quantiles[end] != quantiles[start] {
            column.ranks.append(UInt8((start + end - 1) / 2))
            if end < quantileCount { column.borders.append(orderKey(quantiles[start] / 2 + quantiles[end] / 2)) }
            start = end
        }
        column.borders += repeatElement(.max, count: 255 - column.borders.count)
        return column
    }

    func encode(_ cells: [CellColumn]) -> EncodedRows {
        let (rowCount, width) = (cells[0].count, columns.count)
        var contents = [UInt64](repeating: 0, count: rowCount)
        var place = 0
        let codes = [UInt32](count: rowCount * width) { codes in
            for (index, cells) in cells.enumerated() {
                let hashes = cells.hashes
                contents = .tabulating(rowCount) { [contents] in ByteHash.hash(word: hashes[$0], seed: contents[$0]) }
                guard place < width, columns[place].index == index else { continue }
                let first = codes.baseAddress! + place
                if columns[place].isNumeric, case .numbers(let numbers) = cells {
                    let ranks = Self.ranks(of: numbers, in: columns[place])
                    for row in 0..<rowCount {
                        first[row &* width] = UInt32(truncatingIfNeeded: hashes[row] << 8) | UInt32(ranks[row])
                    }
                } else {
                    for row in 0..<rowCount { first[row &* width] = UInt32(truncatingIfNeeded: hashes[row]) }
                }
                place += 1
            }
        }
        return EncodedRows(codes: codes, starts: .tabulating(rowCount + 1) { $0 * width }, contents: contents)
    }

    /// Returns a number that is not negative and sorts like this one, so that the sign of a difference compares two.
    @inline(__always)
    private static func orderKey(_ number: Double) -> Int { Int(SortKey.of(number.isNaN ? 0 : number) >> 1) }

    /// Searches the borders for all numbers at once and without a branch, so that no step waits for the one before.
    private static func ranks(of numbers: [Double], in column: Column) -> [UInt8] {
        let keys = [Int].tabulating(numbers.count) { orderKey(numbers[$0]) }
        let places = [Int](count: numbers.count) { places in
            places.update(repeating: 0)
            keys.withUnsafeBufferPointer { keys in
                column.borders.withUnsafeBufferPointer { borders in
                    var step = 1 << (Int.bitWidth - max(1, column.ranks.count - 1).leadingZeroBitCount - 1)
                    while step > 0 {
                        for row in keys.indices {
                            let gap = borders[places[row] &+ step &- 1] &- keys[row]
                            places[row] &+= Int(bitPattern: UInt(bitPattern: gap) >> 63) &* step
                        }
                        step /= 2
                    }
                }
            }
        }
        let ranks = column.ranks
        return .tabulating(numbers.count) { numbers[$0].isNaN ? missingRank : ranks[places[$0]] }
    }
}
