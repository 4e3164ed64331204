internal import DatasetReader
internal import MapReduce
internal import Statistics

/// The difference between two histograms. It sums the statistics over all bins, but keeps only those that are shown.
struct BinShift: Mergeable, Sendable {
    /// A bin's sort key and name.
    enum Key: Comparable, Codable {
        case range(index: Int, label: String)
        case category([UInt8])
        case missing

        static func < (a: Key, b: Key) -> Bool {
            switch (a, b) {
            case (.range(let a, _), .range(let b, _)): a < b
            case (.category(let a), .category(let b)): a.lexicographicallyPrecedes(b)
            default: a != .missing
            }
        }
    }

    struct Bin: Codable {
        let key: Key
        let base: Int
        let other: Int

        var label: String {
            switch key {
            case .range(_, let label): label
            case .category(let bytes): Excerpt.of(String(decoding: bytes, as: UTF8.self))
            case .missing: "missing"
            }
        }
    }

    private static let maxCharted = 12

    /// The number of rows in each table.
    let baseRows: Int
    let otherRows: Int
    private(set) var stabilityIndex: Double
    private(set) var pearson: PearsonSum
    private var divergence: Double
    private let maxListed: Int
    /// In order of their keys.
    private var bins: [Bin] = []

    /// Compares all bins, or some of them.
    ///
    /// - Parameters:
    ///   - missing: The missing values, which get a last bin if there are any.
    ///   - maxListed: The number of bins in `listed`.
    ///   - key: Returns the key of a bin. Keys ascend.
    init(
        base: [Int], other: [Int], missing: (base: Int, other: Int), rows: (base: Int, other: Int), maxListed: Int,
        key: (Int) -> Key
    ) {
        let (count, hasMissing) = (base.count, missing != (0, 0))
        let (base, other) = hasMissing ? (base + [missing.base], other + [missing.other]) : (base, other)
        baseRows = rows.base
        otherRows = rows.other
        self.maxListed = maxListed
        stabilityIndex = DistributionDistance.stabilityIndex(base, other, totals: rows)
        divergence = DistributionDistance.divergence(base, other, totals: rows)
        pearson = PearsonSum([base, other], rowTotals: [rows.base, rows.other])
        bins = shown(base, other).map { Bin(key: $0 < count ? key($0) : .missing, base: base[$0], other: other[$0]) }
    }

    mutating func merge(_ other: BinShift) {
        stabilityIndex += other.stabilityIndex
        divergence += other.divergence
        pearson.merge(other.pearson)
        let all = (bins + other.bins).sorted { $0.key < $1.key }
        bins = shown(all.map(\.base), all.map(\.other)).map { all[$0] }
    }

    var jensenShannon: Double { DistributionDistance.jensenShannon(divergence: divergence) }

    /// The first bins.
    var listed: ArraySlice<Bin> { bins.prefix(maxListed) }

    /// The bins with the largest share in either table, in order.
    var largest: [Bin] { largest(bins.map(\.base), bins.map(\.other)).map { bins[$0] } }

    /// The bin whose share changed the most.
    var mostChanged: Bin { bins[mostChanged(bins.map(\.base), bins.map(\.other))!] }

    func shares(of bin: Bin) -> (base: Double, other: Double) { shares(bin.base, bin.other) }

    private func shares(_ base: Int, _ other: Int) -> (base: Double, other: Double) {
        (Double(base) / Double(baseRows), Double(other) / Double(otherRows))
    }

    private func shown(_ base: [Int], _ other: [Int]) -> [Int] {
        let changed = mostChanged(base, other).map { [$0] } ?? []
        return Set(base.indices.prefix(maxListed)).union(largest(base, other)).union(changed).sorted()
    }

    private func largest(_ base: [Int], _ other: [Int]) -> [Int] {
        let sizes = zip(base, other).map { shares($0, $1) }.map { max($0.base, $0.other) }
        return sizes.indices.sorted { sizes[$0] > sizes[$1] }.prefix(Self.maxCharted).sorted()
    }

    private func mostChanged(_ base: [Int], _ other: [Int]) -> Int? {
        let changes = zip(base, other).map { shares($0, $1) }.map { abs($0.other - $0.base) }
        return changes.indices.max { changes[$0] < changes[$1] }
    }
}
