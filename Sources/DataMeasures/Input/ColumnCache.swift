internal import CoreAlgorithms
internal import DatasetReader
internal import TableIO
internal import TextSimilarity

/// Caches the per-column data that several checks need.
final class ColumnCache {
    private static let usualSampleSize = 100_000

    private let splits: [Dataset.Split]
    /// Nil if `splits` hold all rows.
    private let commonTypes: [String: StorageType]?
    private let schema: ExampleSchema
    private let threads: Int
    private var codes: [String: ValueCodes] = [:]
    private var padded: [String: ValueCodes] = [:]
    private var normalised: [String: [[Int32]]] = [:]
    private var areNormalised: [String: Bool] = [:]
    private var hashes: [Int: [UInt64]] = [:]
    private var orders: [Int: [Int32]] = [:]
    private var unified: [String: [Column]] = [:]
    private(set) var cachedProfiles: [[ColumnProfile]]?

    init(_ splits: [Dataset.Split], schema: ExampleSchema, commonTypes: [String: StorageType]?, threads: Int) {
        self.splits = splits
        self.schema = schema
        self.commonTypes = commonTypes
        self.threads = threads
    }

    func hasColumn(_ name: String) -> Bool { splits.allSatisfy { $0.table[name] != nil } }

    /// The column from each split that has it, converted to a common numeric type if needed.
    func columns(_ name: String) -> [Column] {
        if let cached = unified[name] { return cached }
        let computed = NumericTypeUnifier.of(splits.compactMap { $0.table[name] }, commonTypes: commonTypes)
        unified[name] = computed
        return computed
    }

    /// The dictionary encoding of a column that every split has.
    func codes(_ name: String) -> ValueCodes { codes([name])[0] }

    /// Encodes several such columns in parallel.
    func codes(_ names: [String]) -> [ValueCodes] {
        let uncached = names.filter { codes[$0] == nil }
        let columns = uncached.map(columns)
        let computed = parallelMap(uncached.count, threads: threads) { ValueCodes(columns[$0]) }
        for (name, computed) in zip(uncached, computed) { codes[name] = computed }
        return names.map { codes[$0]! }
    }

    /// The encoding of a column that at least one split has. It counts as all missing in the others.
    func paddedCodes(_ name: String) -> ValueCodes {
        if hasColumn(name) { return codes(name) }
        if let cached = padded[name] { return cached }
        var remaining = columns(name)[...]
        let type = StorageType(remaining[0])
        let computed = ValueCodes(
            splits.map { $0.table[name] == nil ? type.nulls($0.rowCount, name: name) : remaining.removeFirst() })
        padded[name] = computed
        return computed
    }

    /// The code of each row by split, if the column has been encoded already.
    func cachedCodes(_ name: String) -> [[Int32]]? { codes[name]?.codes }

    /// Codes that are the same for texts that are equal when normalised. Every split must have the column as text.
    func normalisedCodes(_ name: String) -> [[Int32]] {
        if let cached = normalised[name] { return cached }
        func groups(_ columns: [Column]) -> [[Int32]] {
            let compared = ComparedColumn.unified(columns).map { [$0.normalised] }
            return RowGroups(compared, rowCounts: columns.map(\.count), threads: threads).groupOfRow
        }
        let head = columns(name)[0].rows(Array(0..<min(1000, splits[0].rowCount)))
        let coded = ValueCodes([head]).count * 2 <= head.count ? codes(name) : codes[name]
        if let coded, coded.count * 2 <= coded.codes.reduce(0, { $0 + $1.count }) {
            // The values repeat, so it is faster to normalise each once.
            var values = UTF8Column()
            coded.forEachValue { values.append($1) }
            let groupOfCode = groups([Column(name: name, storage: .utf8(values))])[0]
            normalised[name] =
                groupOfCode.elementsEqual(0..<Int32(coded.count))
                ? coded.codes : coded.codes.map { $0.map { $0 < 0 ? $0 : groupOfCode[Int($0)] } }
        } else {
            normalised[name] = groups(columns(name))
        }
        return normalised[name]!
    }

    /// Whether normalising a column would certainly change nothing.
    func isNormalised(_ name: String) -> Bool {
        if let cached = areNormalised[name] { return cached }
        let computed = columns(name).filter(\.isUTF8).map { $0.asText() }.allSatisfy { text in
            let blocks = (0..<text.count).blocks(threads: threads, maxSize: .max)
            return parallelMap(blocks.count, threads: threads) { block in
                text.withCells { cells in
                    blocks[block].allSatisfy { row in
                        if let key = cells.shortKey(row), TextNormaliser.isUnchanged(ByteChunk(bits: key)) {
                            return true
                        }
                        return TextNormaliser.isNormalisedASCII(cells[row])
                    }
                }
            }.allSatisfy { $0 }
        }
        areNormalised[name] = computed
        return computed
    }

    /// The profiles of each split, in column order.
    var profiles: [[ColumnProfile]] {
        if cachedProfiles == nil { cachedProfiles = computeProfiles() }
        return cachedProfiles!
    }

    private func computeProfiles() -> [[ColumnProfile]] {
        let splits = splits
        let cached = codes
        let commonTypes = commonTypes
        let columns = Dictionary(grouping: splits.flatMap(\.table.columns), by: \.name)
        // Text columns take longest, so start them first to balance the threads.
        let names = columns.keys.sorted { a, b in
            let areTexts = [a, b].map { columns[$0]!.contains(where: \.isUTF8) }
            return areTexts[0] != areTexts[1] ? areTexts[0] : a < b
        }
        let computed = parallelMap(names.count, threads: threads) { index in
            Self.profiles(splits.map { $0.table[names[index]] }, cached[names[index]], commonTypes)
        }
        var profiles: [String: [ColumnProfile?]] = [:]
        for (name, computed) in zip(names, computed) {
            profiles[name] = computed.profiles
            if let coded = computed.codes { codes[name] = coded }
        }
        return splits.indices.map { split in splits[split].table.columns.map { profiles[$0.name]![split]! } }
    }

    /// Profiles a column in each split. Also returns its encoding if every split has it and it is not numeric.
    private static func profiles(
        _ columns: [Column?], _ cached: ValueCodes?, _ commonTypes: [String: StorageType]?
    ) -> (profiles: [ColumnProfile?], codes: ValueCodes?) {
        let numeric = columns.map { $0.flatMap { ColumnProfile(numbersOf: $0) } }
        let present = columns.compactMap { $0 }
        guard present.count == columns.count, numeric.contains(where: { $0 == nil }) else {
            let profiles = zip(columns, numeric).map { column, numbers in
                numbers ?? column.map { ColumnProfile($0, ValueCounts(ValueCodes([$0])), table: 0) }
            }
            return (profiles, nil)
        }
        let codes = cached ?? ValueCodes(NumericTypeUnifier.of(present, commonTypes: commonTypes))
        let values = ValueCounts(codes)
        return (present.indices.map { numeric[$0] ?? ColumnProfile(present[$0], values, table: $0) }, codes)
    }

    /// The hash of each row of a split.
    func rowHashes(_ split: Int) -> [UInt64] {
        if let cached = hashes[split] { return cached }
        let table = splits[split].table
        let computed = CanonicalOrder.hashes([table], by: table.columns.flatMap { schema.contents(of: $0.name) })[0]
        hashes[split] = computed
        return computed
    }

    /// The rows of a split in `CanonicalOrder`. Those after the first `limit` may be left out.
    func canonicalOrder(_ split: Int, limit: Int) -> [Int32] {
        if let cached = orders[split], cached.count >= min(limit, splits[split].rowCount) { return cached }
        let computed = CanonicalOrder.indices(rowHashes(split), limit: max(limit, Self.usualSampleSize))
        orders[split] = computed
        return computed
    }
}
