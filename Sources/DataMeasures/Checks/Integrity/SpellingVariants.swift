internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import RowAnalysis
internal import TableIO

/// The values of a column that are the same but for case or whitespace.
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

    /// A column with more distinct values, or more values with several spellings, holds names or ordinary words.
    private static let maxCategories = (distinct: 10_000, withVariants: 100)
    private static let maxListed = 50

    /// The number of values with several spellings.
    private(set) var count = 0
    private var first = Smallest<Group>(limit: maxListed)
    private var distinct = 0

    /// The first groups.
    var listed: [Group] { first.sorted }

    /// Whether some categories are spelled in several ways, so that a model would take them for different ones.
    var divideCategories: Bool {
        distinct <= Self.maxCategories.distinct && (1...Self.maxCategories.withVariants).contains(count)
    }

    init() {}

    /// - Parameter values: All values, or those of one bucket.
    private init(_ values: StringCounts) {
        distinct = values.counts.count
        let groups = Self.groups(values)
        count = groups.count
        first = Smallest(groups, limit: Self.maxListed)
    }

    mutating func merge(_ other: SpellingVariants) {
        count += other.count
        first.merge(other.first)
        distinct += other.distinct
    }

    static func of(_ values: Partitioned<DistinctCells>, _ cells: CellCounts, name: String) throws -> SpellingVariants {
        guard cells.numbers < cells.present else { return SpellingVariants() }
        var keys = SpellingKeys()
        return try values.map(\.stringCounts).summed("\(name).values") { keys.hash(of: $0) }
            .reduce(name) { SpellingVariants($0) }.get()
    }

    /// Groups the values that are spellings of each other, in no particular order. Numbers are left out.
    static func groups(_ values: StringCounts) -> [Group] {
        var keys = SpellingKeys()
        var groups: [[UInt8]: [FrequentValue]] = [:]
        values.strings.withCells { cells in
            for index in values.counts.indices.map({ keys.hash(of: cells[$0]) }).possiblyRepeatedIndices.map(Int.init) {
                let cell = cells[index]
                guard !CellText.isMissing(cell), !NumberParser.isNumber(cell), case let key = keys.key(of: cell),
                    !key.isEmpty
                else { continue }
                groups[key, default: []].append(
                    FrequentValue(value: String(decoding: cell, as: UTF8.self), rows: values.counts[index]))
            }
        }
        return groups.values.filter { $0.count > 1 }.flatMap(variants).map { Group(spellings: $0.sorted()) }
    }

    /// Returns the sets of variants among spellings that are equal without case, whitespace and punctuation.
    ///
    /// Punctuation alone tells formulas and file names apart, so `C(C)O` is no variant of `CCO`. If the case differs
    /// too, as in `New York` and `new-york`, the spellings are variants.
    private static func variants(among spellings: [FrequentValue]) -> [[FrequentValue]] {
        let letters = Set(spellings.map { $0.value.utf8.filter { $0.isASCIILetter || $0 >= 0x80 } })
        guard letters.count == 1 else { return [spellings] }
        return Dictionary(grouping: spellings) { $0.value.utf8.filter { $0 > 0x20 } }.values.filter { $0.count > 1 }
    }
}
