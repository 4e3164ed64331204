internal import CoreAlgorithms
internal import Glibc

/// Says how unusual the values of a table row are. Rows with common values, such as missing ones, agree more by chance.
struct CellRarity: Codable, Sendable {
    /// A value that the sample has less often counts as if it had it half as often as this.
    private static let minCount = 4
    /// Rarities are given in steps of at least this many bits, and of a third of their standard deviation.
    private static let minStep = 2.0

    /// The common values, as keys of a column and a code.
    private var values = KeyNumbers()
    private var bitsOfValue: [Double] = []
    private var bitsOfOthers = 0.0
    private var step = minStep

    init() {}

    init(learningFrom sample: EncodedRows, width: Int) {
        bitsOfOthers = log2(Double(sample.count) / Double(Self.minCount / 2))
        for column in 0..<width {
            var entries = sample.starts.dropLast().map { UInt64(key: sample.codes[$0 + column], row: column) }
            RadixSort.sort(&entries)
            for run in PostingIndex.runs(in: entries, longerThan: Self.minCount - 1) {
                values.insert(entries[run.lowerBound])
                bitsOfValue.append(log2(Double(sample.count) / Double(run.count)))
            }
        }
        let all = stride(from: 0, to: sample.count, by: 8).map { bits(of: $0, in: sample) }
        let mean = all.reduce(0, +) / Double(all.count)
        step = max(
            Self.minStep, (all.reduce(0) { $0 + ($1 - mean) * ($1 - mean) } / Double(all.count)).squareRoot() / 3)
    }

    /// Returns the self-information of a row's cells, in steps.
    func rarity(of row: Int, in rows: EncodedRows) -> Int { Int(bits(of: row, in: rows) / step) }

    private func bits(of row: Int, in rows: EncodedRows) -> Double {
        rows.codes[rows.range(of: row)].enumerated().reduce(0) { sum, cell in
            sum + (values[UInt64(key: cell.element, row: cell.offset)].map { bitsOfValue[$0] } ?? bitsOfOthers)
        }
    }
}
