internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import RowAnalysis
internal import TableIO
internal import TextSimilarity

/// Some rows of every split, with their inputs and labels in the form that `RowAnalysis` works on.
///
/// The rows are numbered consecutively, split by split. Reading fills a cache, so this class is not thread-safe.
final class ModelSample {
    /// Models read only the start of a longer text.
    static let maxTextBytes = 1200

    let data: MeasuredData
    /// The numbers of each split's rows.
    let ranges: [Range<Int>]
    /// The number of rows that each split has in all.
    let available: [Int]
    let layout: ModelColumns
    private let rows: [[Int]]
    private var weighed: [[String]: SampleWords] = [:]

    /// - Parameter rows: The rows of each split of `data`.
    init(_ data: MeasuredData, rows: [[Int]], layout: ModelColumns) {
        self.data = data
        self.rows = rows
        self.layout = layout
        available = data.outline.splits.map(\.rowCount)
        ranges = rows.reduce(into: []) { ranges, rows in
            let start = ranges.last?.upperBound ?? 0
            ranges.append(start..<start + rows.count)
        }
    }

    var training: Range<Int> { ranges[data.trainingSplit] }
    var otherSplits: [Int] { ranges.indices.filter { $0 != data.trainingSplit && !ranges[$0].isEmpty } }
    var threads: Int { data.settings.threads }

    /// The split of a sampled row, and its index in `data`.
    func place(_ row: Int) -> (split: Int, row: Int) {
        let split = ranges.firstIndex { $0.contains(row) }!
        return (split, rows[split][row - ranges[split].lowerBound])
    }

    func example(_ row: Int) -> [ReportValue.Member] { data.example(split: place(row).split, row: place(row).row) }

    /// A row with the text of its target. A label is part of every example already.
    func example(_ row: Int, target: String) -> ReportValue {
        guard label == nil else { return .object(example(row)) }
        let text = data.splits[place(row).split].table[target]?.text(place(row).row)
        return ReportValue(example(row), adding: ["target": ReportValue(text.map(Excerpt.of))])
    }

    /// Returns the caveat that only some rows were measured, or no caveat if all were.
    static func caveats(rows: Int, of total: Int) -> [Message] {
        rows < total ? [Message("measured on a sample of \(count: rows) of \(count: total) rows")] : []
    }

    func flagged(_ rows: [Int], _ reason: FlaggedRow.Reason, areSurplus: Bool = true) -> [FlaggedRow] {
        rows.sorted { place($0) < place($1) }
            .map { FlaggedRow(split: place($0).split, row: place($0).row, reason: reason, isSurplus: areSurplus) }
    }

    // MARK: - Columns

    /// The numeric and categorical inputs.
    private(set) lazy var features = layout.features.map { column($0.name, isNumeric: $0.kind == .numbers) }

    /// The columns that are known to hold groups.
    private(set) lazy var groups = layout.groups.map { column($0, isNumeric: false) }

    /// Inputs with too many values for categories, such as codes and names.
    private(set) lazy var codes = layout.otherTexts.filter { name in !times.contains { $0.name == name } }
        .map { column($0, isNumeric: false) }

    /// The columns that hold times, with the one that was named or has the likeliest name first.
    private(set) lazy var times: [SampleColumn] = layout.possibleTimes.compactMap { name in
        let cells = rows.indices.map { data.splits[$0].table.times(name).rows(rows[$0]) }
        guard let numbers = TimeCells.times(in: cells, named: name, isSpecified: name == data.roles.time?.column)
        else { return nil }
        return SampleColumn(name, numbers: numbers)
    }

    var calendarParts: [String] { layout.calendarParts }

    /// Numbers if the label is continuous, and otherwise categories.
    private(set) lazy var label: SampleColumn? = data.labelColumn.map { name in
        let cells = cells(name, in: data.hasLabels)
        return column(name, cells, isNumeric: layout.labelIsContinuous)
    }

    func labeledRows(of split: Int) -> [Int] {
        label.map { label in ranges[split].filter { label.codes[$0] >= 0 } } ?? []
    }

    /// The bytes of each row's text, which are empty if it has none.
    func texts(_ name: String, maxBytes: Int = .max, in range: Range<Int>? = nil) -> [[UInt8]] {
        rows.indices.flatMap { split -> [[UInt8]] in
            let wanted = zip(ranges[split], rows[split]).filter { range?.contains($0.0) ?? true }.map(\.1)
            guard let column = data.splits[split].table[name] else { return wanted.map { _ in [] } }
            let (source, sourceRows) = column.isUTF8 ? (column, wanted) : (column.rows(wanted), Array(wanted.indices))
            return source.asText().withCells { cells in
                sourceRows.map { row -> [UInt8] in
                    let cell = cells[scattered: row]
                    let rest = cell.dropFirst(maxBytes).drop { $0 & 0xC0 == 0x80 }
                    return source.isNull(row) ? [] : Array(UnsafeRawBufferPointer(rebasing: cell[..<rest.startIndex]))
                }
            }
        }
    }

    /// The texts of some columns, one column after the other.
    func words(of names: [String]) -> SampleWords {
        if let cached = weighed[names] { return cached }
        weighed[names] = SampleWords(packed(names.flatMap { texts($0, maxBytes: Self.maxTextBytes) }), threads: threads)
        return weighed[names]!
    }

    func packed(_ texts: [[UInt8]]) -> PackedTexts {
        var bytes = [UInt8]()
        var offsets = [0]
        bytes.reserveCapacity(texts.reduce(0) { $0 + $1.count })
        for text in texts {
            bytes += text
            offsets.append(bytes.count)
        }
        return PackedTexts(bytes: bytes, offsets: offsets, validity: [])
    }

    /// Whether there are `words`, without computing them.
    var hasWords: Bool { layout.inputText != nil }

    /// The words of the input, if it has a text.
    private(set) lazy var words = layout.inputText.map { words(of: [$0]) }

    /// Where similar rows are looked for: by their sentences, or else by their columns. Nil if there are no inputs.
    private(set) lazy var space: RowSpace? = {
        if let words, layout.inputIsProse || features.isEmpty { return .words(words) }
        return features.isEmpty ? nil : .table(TablePoints(features))
    }()

    private func cells(_ name: String, in isIncluded: (Int) -> Bool = { _ in true }) -> [Column] {
        rows.indices.map { split in
            (isIncluded(split) ? data.splits[split].table[name] : nil)?.rows(rows[split])
                ?? Column(nulls: rows[split].count, name: name)
        }
    }

    private func column(_ name: String, isNumeric: Bool) -> SampleColumn {
        column(name, cells(name), isNumeric: isNumeric)
    }

    private func column(_ name: String, _ cells: [Column], isNumeric: Bool) -> SampleColumn {
        guard !isNumeric else {
            return SampleColumn(
                name, numbers: cells.flatMap { $0.asNumbers() ?? Array(repeating: .nan, count: $0.count) })
        }
        let codes = Self.codes(of: cells)
        return SampleColumn(name, codes: codes.codes.flatMap { $0.map { Int($0) } }, count: codes.count)
    }

    /// The text of each of the label's categories.
    var classNames: [String] {
        let codes = Self.codes(of: cells(data.labelColumn!, in: data.hasLabels))
        return (0..<codes.count).map { codes.value(Int32($0)) }
    }

    private static func codes(of cells: [Column]) -> ValueCodes {
        // A split without values has no type to go by.
        let filled = NumericTypeUnifier.of(cells.filter(\.hasValues), commonTypes: nil)
        guard let first = filled.first else { return ValueCodes(cells) }
        var remaining = filled[...]
        return ValueCodes(
            cells.map { $0.hasValues ? remaining.removeFirst() : StorageType(first).nulls($0.count, name: $0.name) }
        ).ordered()
    }
}
