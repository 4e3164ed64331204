internal import DatasetReader
internal import MapReduce
internal import QuorumCore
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
        func isLarge(_ overlap: Overlap) -> Bool {
            overlap.count.rows > Self.maxBorders && share(overlap) > data[Self.failShare]
        }
        let ranked = overlaps.sorted { share($0) > share($1) }
        let isShuffled = isLarge(ranked[0])
        var findings = ranked.map { overlap in
            let fails = isShuffled && isLarge(overlap)
            return data.finding(
                fails ? .fail : .pass, rows: overlap.count.rows, from: overlap.from, other: overlap.other,
                statement: statement(overlap, isShuffled: fails, data))
        }
        let examples = isShuffled ? try findings.quoteRows { try self.examples(ranked[$0], data) } : []
        let table = SharedPieces.table(data, other: "Neighbour in", rows: "Windows")
        return .measured(
            Measurement(
                findings: findings, overview: "windows overlap those of another split at most at its borders",
                values: ["stride": .integer(windows.stride), "pairs": table.values(overlaps)], examples: examples,
                figures: [table.figure("Windows with a neighbour in another split", overlaps)],
                rows: try shared.flaggedRows(data, kind: "window") { _ in nil }))
    }

    private func statement(_ overlap: Overlap, isShuffled: Bool, _ data: PartitionedData) -> Message {
        let from = data.splits[overlap.from]
        let windows = Message(
            "\(count: overlap.count.rows) of \(count: from.rowCount) \(from.name) windows overlap one in "
                + "\(data.splits[overlap.other].name)")
        return isShuffled ? "\(windows), as if they were shuffled before splitting" : windows
    }

    private func examples(_ overlap: Overlap, _ data: PartitionedData) throws -> [ReportValue] {
        let pairs = overlap.count.first.sorted.map { RowPair(row: $0.row, twin: $0.twin, texts: ([], [])) }
        return try data.describe("\(id).examples.\(overlap.from).\(overlap.other)", pairs: pairs).map { .object($0) }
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
