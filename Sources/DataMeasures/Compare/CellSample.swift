internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import TableIO

/// The cells of some rows of all splits, from which chance matches are estimated. The order of the rows is arbitrary.
struct CellSample: Mergeable, Sendable {
    /// Larger tables are sampled.
    fileprivate static let maxRows = 1 << 18
    /// In wider tables, adjacent columns are merged.
    fileprivate static let maxColumns = 24
    /// The row limit for `numbers`. Larger tables have enough near misses for `ChancePairs`.
    fileprivate static let maxRowsWithNumbers = 1 << 16

    /// The hash of each cell, by column and row.
    fileprivate(set) var cells: [Packed<UInt64>]
    /// The values of each numeric column, for `StepNeighbours`. Empty if the table is too long or too wide.
    fileprivate(set) var numbers: [Packed<Double>?] = []
    /// Each row's key in the `CanonicalOrder`, once a bucket has chosen the row.
    fileprivate var keys = Packed<UInt64>()

    mutating func merge(_ other: CellSample) {
        for index in cells.indices { cells[index].elements += other.cells[index].elements }
        for index in numbers.indices {
            if let more = other.numbers[index] {
                numbers[index]?.elements += more.elements
            } else {
                numbers[index] = nil
            }
        }
        keys.elements += other.keys.elements
    }

    var rowCount: Int { cells[0].elements.count }

    /// One of each group of equal rows, and the number of groups that have several.
    var distinct: (rows: CellSample, repeated: Int) {
        let groups = HashGroups.sorted(totals)
        return (taking(groups.map { Int($0.first!) }), groups.count { $0.count > 1 })
    }

    /// The hash of each row.
    fileprivate var totals: [UInt64] {
        cells.dropFirst().reduce(cells[0].elements) { AgreeingPairs.sum($0, $1.elements) }
    }

    func taking(_ rows: some Collection<Int>) -> CellSample {
        CellSample(
            cells: cells.map { column in Packed(rows.map { column.elements[$0] }) },
            numbers: numbers.map { $0.map { column in Packed(rows.map { column.elements[$0] }) } })
    }
}

extension PartitionedData {
    /// The index in `CellSample.cells` of the column that holds the label, if a definition compares it.
    func sampledLabel(_ variant: RowEquality) -> Int? {
        let hasher = CellHasher(names: comparedColumns(variant), isNormalised: false)
        return (0..<hasher.columnCount).first { hasher.names(in: $0).contains { $0 == roles.label?.column } }
    }

    /// Brings the first rows in `CanonicalOrder` to one task, with all splits concatenated.
    func cellSample(_ variant: RowEquality) throws -> Gathered<CellSample> {
        let hasher = CellHasher(names: comparedColumns(variant), isNormalised: variant == .normalised)
        guard rowCount > CellSample.maxRows else {
            let hasNumbers = rowCount <= CellSample.maxRowsWithNumbers && hasher.names.count == hasher.columnCount
            return parts.map { part in
                CellSample(
                    cells: (0..<hasher.columnCount).map { Packed(hasher.hashes($0, in: part)) },
                    numbers: hasNumbers ? hasher.names.map(part.joinedNumbers) : [])
            }.gathered("chance.cells.\(variant)")
        }
        guard parts.job.isLocal else { return try sampleInParts("chance.sample.\(variant)", hasher) }
        return parts.gathered().map { whole in
            let rows = CanonicalOrder.indices(hasher.totals(in: whole)).prefix(CellSample.maxRows)
            return hasher.sample(rows.map { Int($0) }, of: whole)
        }
    }

    /// A row's key depends on how many copies precede it. A part can tell whether a first copy is sampled, so only the
    /// rows that are sampled through a later copy have to pass through the plan.
    private func sampleInParts(_ name: String, _ hasher: CellHasher) throws -> Gathered<CellSample> {
        let bound = CanonicalOrder.keyBound(first: CellSample.maxRows, of: rowCount)
        func isSampled(first total: UInt64) -> Bool { CanonicalOrder.key(of: total, copy: 0) <= bound }
        func keys(_ copies: Copies) -> [UInt64] {
            (0..<copies.count).lazy.map { CanonicalOrder.key(of: copies.total, copy: $0) }.filter { $0 <= bound }
        }
        let copies = parts.map { Copies.combining(hasher.totals(in: $0).map { Copies(total: $0, count: 1) }) }
            .shuffled("\(name).copies") { (copies: Copies) in copies.total }.map(Copies.combining)
        let later = try copies.reduce("\(name).later") { copies in
            Set(copies.filter { $0.count > 1 && !isSampled(first: $0.total) && !keys($0).isEmpty }.map(\.total))
        }.get()
        let empty = CellSample(cells: Array(repeating: Packed(), count: hasher.columnCount))
        let distinct = parts.map { part in
            var seen: Set<UInt64> = []
            let totals = hasher.totals(in: part)
            let rows = totals.indices.filter {
                (isSampled(first: totals[$0]) || later.contains(totals[$0])) && seen.insert(totals[$0]).inserted
            }
            return hasher.sample(rows, of: part)
        }.shuffled(
            "\(name).cells",
            divide: { (sample: CellSample, buckets) in
                let totals = sample.totals
                return buckets.divide(totals.indices) { totals[$0] }.mapValues { sample.taking($0) }
            }, merge: { $0.reduce(into: empty) { $0.merge($1) } })
        return distinct.zip(copies).map { sample, copies in
            let rowOfTotal = Dictionary(zip(sample.totals, 0...)) { first, _ in first }
            let chosen = copies.flatMap { copies in
                rowOfTotal[copies.total].map { row in keys(copies).map { (row: row, key: $0) } } ?? []
            }
            var repeated = sample.taking(chosen.map(\.row))
            repeated.keys = Packed(chosen.map(\.key))
            return repeated
        }.gathered(name).map { (sample: CellSample) in
            sample.taking(RadixSort.sortedIndices(sample.keys.elements).prefix(CellSample.maxRows).map { Int($0) })
        }
    }
}

/// The number of rows with one hash.
private struct Copies: BitwiseCopyable {
    let total: UInt64
    var count: UInt64

    static func combining(_ copies: [Copies]) -> [Copies] {
        var sorted = copies
        RadixSort.sort(&sorted) { $0.total }
        return sorted.reduce(into: []) { all, next in
            if all.last?.total == next.total { all[all.count - 1].count += next.count } else { all.append(next) }
        }
    }
}

/// Hashes cells by their content alone, so that every task gets the same hashes. Splits are concatenated.
private struct CellHasher {
    let names: [String]
    let isNormalised: Bool

    var columnCount: Int { min(names.count, CellSample.maxColumns) }

    func names(in index: Int) -> ArraySlice<String> {
        names[index * names.count / columnCount..<(index + 1) * names.count / columnCount]
    }

    func hashes(_ index: Int, in data: MeasuredData) -> [UInt64] {
        var hashes = data.splits.map { [UInt64](repeating: UInt64(index + 1), count: $0.rowCount) }
        for name in names(in: index) {
            let columns = data.columns(named: name)
            let compared =
                columns.allSatisfy(\.isUTF8)
                ? ComparedColumn.hashed(columns, normalised: isNormalised)
                : ComparedColumn.unified(columns)
            for (split, column) in compared.enumerated() { column.fold(into: &hashes[split]) }
        }
        return hashes.flatMap { $0 }
    }

    func totals(in data: MeasuredData) -> [UInt64] {
        (1..<columnCount).reduce(hashes(0, in: data)) { AgreeingPairs.sum($0, hashes($1, in: data)) }
    }

    /// Hashes one column at a time, so that only the sampled rows stay in memory.
    func sample(_ rows: [Int], of data: MeasuredData) -> CellSample {
        CellSample(
            cells: (0..<columnCount).map { index in
                let all = hashes(index, in: data)
                return Packed(rows.map { all[$0] })
            })
    }
}

extension MeasuredData {
    /// The numbers of a column in all splits, or nil if it holds anything else.
    fileprivate func joinedNumbers(_ name: String) -> Packed<Double>? {
        let columns = columns(named: name)
        let numbers = columns.compactMap { $0.isBoolean ? nil : $0.asNumbers() }
        return numbers.count == columns.count ? Packed(numbers.flatMap { $0 }) : nil
    }
}
