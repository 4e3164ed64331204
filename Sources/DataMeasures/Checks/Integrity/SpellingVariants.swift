internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce

/// The values of a column that differ only in case, space or punctuation.
struct SpellingVariants: Mergeable, Sendable {
    /// The spellings of one value, most frequent first. Groups are ordered by that spelling.
    struct Group: Comparable, Codable, Sendable {
        let spellings: [FrequentValue]

        static func < (a: Group, b: Group) -> Bool {
            let (x, y) = (a.spellings[0].value, b.spellings[0].value)
            // Strings with different bytes can be equal, if they differ only in Unicode normalisation.
            return x != y ? x < y : x.utf8.lexicographicallyPrecedes(y.utf8)
        }
    }

    /// Columns with more distinct values than this are not searched.
    private static let maxValues = 10_000
    private static let maxListed = 50

    /// The number of values with several spellings.
    private(set) var count = 0
    private var first = Smallest<Group>(limit: maxListed)
    private var distinct = 0

    /// The first groups.
    var listed: [Group] { first.sorted }

    init() {}

    /// - Parameter values: All values, or those of one bucket.
    private init(_ values: StringCounts) {
        distinct = values.counts.count
        let groups = distinct <= Self.maxValues ? Self.groups(values) : []
        count = groups.count
        first = Smallest(groups, limit: Self.maxListed)
    }

    mutating func merge(_ other: SpellingVariants) {
        count += other.count
        first.merge(other.first)
        distinct += other.distinct
    }

    static func of(_ values: Partitioned<DistinctCells>, _ cells: CellCounts, name: String) throws -> SpellingVariants {
        guard cells.numbers < cells.present, cells.minDistinct <= maxValues else { return SpellingVariants() }
        let variants = try values.map(\.stringCounts).summed("\(name).values") { value in
            String(decoding: value, as: UTF8.self).spellingKey.withUnsafeBytes { ByteHash.hash($0, seed: 0) }
        }.reduce(name) { SpellingVariants($0) }.get()
        return variants.distinct <= maxValues ? variants : SpellingVariants()
    }

    /// Groups the values that are spellings of each other, in no particular order. Numbers are left out.
    static func groups(_ values: StringCounts) -> [Group] {
        var groups: [[UInt8]: [FrequentValue]] = [:]
        values.forEachString { index, cell in
            guard !CellText.isMissing(cell), !NumberParser.isNumber(cell) else { return }
            let value = String(decoding: cell, as: UTF8.self)
            let key = value.spellingKey
            if !key.isEmpty { groups[key, default: []].append(FrequentValue(value: value, rows: values.counts[index])) }
        }
        return groups.values.filter { $0.count > 1 }.map { Group(spellings: $0.sorted()) }
    }
}
