internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import TableIO

/// The times and the numeric columns of a split, in the order of its rows.
struct SeriesReadings {
    private struct Piece: Codable {
        let ordinals: Packed<Int>
        let times: Packed<Double>
        let columns: [Packed<Double>]
    }

    /// The most cells that a distributed job brings to one task.
    private static let maxGatheredCells = 20_000_000

    /// NaN for a row without a time.
    let times: [Double]
    let ordinal: (_ row: Int) -> Int
    /// Reads one column, so that one machine need not hold all of them as numbers at once.
    let numbers: (_ column: Int) -> [Double]

    /// Returns the number of rows of a split that `gathered` reads, from the first.
    static func rowCount(of split: Int, columns: Int, in data: PartitionedData) -> Int {
        min(data.splits[split].rowCount, data.parts.job.isLocal ? .max : maxGatheredCells / (columns + 2))
    }

    /// Brings the readings of a split to one task.
    static func gathered(_ name: String, split: Int, time: String, columns: [String], in data: PartitionedData)
        -> Gathered<SeriesReadings>
    {
        let rowCount = rowCount(of: split, columns: columns.count, in: data)
        return data.parts.map { SeriesReadings($0.splits[split], time: time, columns: columns) }.gathered(
            name, piece: { $0.piece(columns: columns.count, ordinalsBelow: rowCount) },
            merge: { SeriesReadings(joining: $0) })
    }

    private init(_ split: Dataset.Split, time: String, columns: [String]) {
        times =
            switch ColumnTimes(split.table[time]!) {
            case .broken: []
            case .numbers(let times), .dateTimes(let times): times
            }
        ordinal = split.ordinal
        numbers = { split.table[columns[$0]]!.asNumbers() ?? Array(repeating: .nan, count: split.rowCount) }
    }

    private init(joining pieces: [Piece]) {
        let ordinals = pieces.flatMap(\.ordinals.elements)
        let order = RadixSort.sortedIndices(ordinals.map { UInt64($0) })
        func ordered(_ numbers: [Double]) -> [Double] { order.map { numbers[Int($0)] } }
        times = ordered(pieces.flatMap(\.times.elements))
        ordinal = { ordinals[Int(order[$0])] }
        numbers = { column in ordered(pieces.flatMap { $0.columns[column].elements }) }
    }

    private func piece(columns: Int, ordinalsBelow limit: Int) -> Piece {
        let rows = times.indices.filter { ordinal($0) < limit }
        func packed(_ numbers: [Double]) -> Packed<Double> { Packed(rows.map { numbers[$0] }) }
        return Piece(
            ordinals: Packed(rows.map(ordinal)), times: packed(times),
            columns: (0..<columns).map { rows.isEmpty ? Packed() : packed(numbers($0)) })
    }
}
