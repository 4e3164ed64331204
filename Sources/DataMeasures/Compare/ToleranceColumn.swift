internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import Statistics
internal import TableIO

/// A compared column with non-integer numbers, which may differ by a tolerance.
struct ToleranceColumn: Sendable {
    let name: String
    let tolerance: Double
    /// The number of distinct values. It is counted only in a distributed job.
    var distinct = 0
}

extension PartitionedData {
    /// - Parameter share: The tolerance relative to a column's spread, as `NumericTolerance` defines it.
    func toleranceColumns(share: Double) throws -> [ToleranceColumn] {
        let exact = Set(([roles.time] + roles.groups).compactMap { $0?.column })
        let names = outline.comparedColumns.filter { !exact.contains($0) }
        if let whole = try parts.whole {
            let columns = names.map { whole.columns(named: $0) }
            return parallelMap(names.count, threads: settings.threads) { index -> ToleranceColumn? in
                guard let numbers = Column.numbers(columns[index]), NumberKind(numbers) == .fractions else {
                    return nil
                }
                return NumericTolerance.of(numbers, share: share).map {
                    ToleranceColumn(name: names[index], tolerance: $0)
                }
            }.compactMap { $0 }
        }
        let kinds = try parts.reduce("tolerance.kinds") { part in
            names.map { NumberKind(Column.numbers(part.columns(named: $0))) }
        }.get()
        return try zip(names, kinds).filter { $1 == .fractions }
            .mapTogether { name, _ in try toleranceColumn(name, share: share) }.compactMap { $0 }
    }

    /// Computes the same as `NumericTolerance`, from the distinct values of each bucket.
    private func toleranceColumn(_ name: String, share: Double) throws -> ToleranceColumn? {
        // Adding zero turns -0 into 0.
        let values = parts.map { part in
            NumericTolerance.sortedDistinct(Column.numbers(part.columns(named: name))!).map { $0 + 0 }
        }.shuffled("tolerance.values.\(name)") { (value: Double) in value.bitPattern }
            .map { NumericTolerance.sortedDistinct([$0]) }
        guard let (count, median) = try values.upperMedian("tolerance.median.\(name)"), count > 1 else { return nil }
        let deviation = try values.map { $0.map { abs($0 * share - median * share) } }
            .upperMedian("tolerance.deviation.\(name)")!.value
        return ToleranceColumn(name: name, tolerance: deviation.isFinite ? deviation : 0, distinct: count)
    }
}

/// What a column holds. Merging keeps the case that is declared later.
private enum NumberKind: Int, Mergeable {
    case integers, fractions, other

    init(_ numbers: [[Double]]?) {
        let hasFractions = numbers?.contains { $0.contains { $0.isFinite && $0 != $0.rounded() } }
        self = hasFractions.map { $0 ? .fractions : .integers } ?? .other
    }

    mutating func merge(_ other: NumberKind) { if other.rawValue > rawValue { self = other } }
}

extension Column {
    /// The numbers of each column, or nil if one of them holds anything else.
    static func numbers(_ columns: [Column]) -> [[Double]]? {
        var numbers: [[Double]] = []
        for column in columns {
            guard let values = column.asNumbers() else { return nil }
            numbers.append(values)
        }
        return numbers
    }
}
