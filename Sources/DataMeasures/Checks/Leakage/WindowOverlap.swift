internal import DatasetReader
internal import MapReduce
internal import TableIO

/// `leakage.windows`: finds sliding windows whose neighbour in the series is in another split.
///
/// Neighbours share all but a few steps, and the target of one is a feature of the other. A split in time has one such
/// pair at each border, while a split after shuffling has one for nearly every row.
struct WindowOverlap: Check {
    let id = "leakage.windows"
    let title = "Overlapping windows across splits"
    let approach = CheckApproach.search
    let needs: [MissingInput] = [.splits, .windows]
    let traits: Set<CheckTrait> = []
    let advice = "Split the series in time first, with a gap of one window, and cut the windows afterwards."

    static let failShare = Threshold(
        "leakage.windows.rows_fail", 0.1,
        "share of a split's windows with a neighbour in another split above which the check fails; a split in time "
            + "has one for each series", within: 0...1)
    var thresholds: [Threshold] { [Self.failShare] }

    /// A split in time has a border at each end.
    private static let maxBorders = 2

    private typealias Overlap = SharedPieces.Overlap

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        let windows = data.schema.windows!
        let shared = try SharedPieces(id, data) { pieces(of: windows, in: $0) }
        let overlaps = shared.overlaps(data)
        func share(_ overlap: Overlap) -> Double {
            Double(overlap.count.rows) / Double(max(1, data.splits[overlap.from].rowCount))
        }
        let worst = overlaps.max { share($0) < share($1) }!
        let isShuffled = worst.count.rows > Self.maxBorders && share(worst) > data[Self.failShare]
        let pairs = worst.count.first.sorted.map { RowPair(row: $0.row, twin: $0.twin, texts: ([], [])) }
        let from = data.splits[worst.from]
        let table = SharedPieces.table(data, other: "Neighbour in", rows: "Windows")
        let findings = overlaps.map {
            let fails = $0.count.rows > Self.maxBorders && share($0) > data[Self.failShare]
            return data.finding(fails ? .fail : .pass, rows: $0.count.rows, from: $0.from, other: $0.other)
        }
        return .measured(
            Measurement(
                verdict: isShuffled ? .fail : .pass,
                summary: isShuffled
                    ? "\(Wording.count(worst.count.rows)) of \(Wording.count(from.rowCount)) \(from.name) windows overlap "
                        + "one in \(data.splits[worst.other].name), as if they were shuffled before splitting"
                        + data.otherPairs(than: (worst.from, worst.other), rows: shared.counts.map(\.rows))
                    : "windows overlap those of another split at most at its borders",
                values: ["stride": .integer(windows.stride), "pairs": table.values(overlaps)],
                examples: isShuffled ? try data.describe("\(id).examples", pairs: pairs).map { .object($0) } : [],
                figures: [table.figure("Windows with a neighbour in another split", overlaps)],
                rows: try shared.flaggedRows(data, kind: "window") { _ in nil },
                findings: findings))
    }

    /// The start and the end of each window. Its end is the start of the next one.
    private func pieces(of windows: SeriesWindows, in data: MeasuredData) -> [RowPiece] {
        data.splits.enumerated().flatMap { index, split in
            SeriesWindows.values(of: windows.columns.map { split.table[$0]! }).enumerated().flatMap { row, steps in
                [steps.dropLast(windows.stride), steps.dropFirst(windows.stride)].enumerated().compactMap {
                    end, steps in
                    SeriesWindows.hash(steps).map { hash in
                        RowPiece(
                            key: RowKey(high: hash, low: hash), owner: UInt64(end), ordinal: split.ordinal(row),
                            split: Int16(index), kind: 0)
                    }
                }
            }
        }
    }
}
