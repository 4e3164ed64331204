internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import RowAnalysis
internal import TableIO
internal import TextSimilarity

/// The stretches that `labels.alignment` should look at beside its sample, found in a pass over all rows.
///
/// Each part of the data is searched by itself, in segments. Where `ShiftScreen` sees far less than `ShiftScan` did in
/// the sample, the segment gets the slower scan too.
struct SuspectStretches: Mergeable {
    /// What the sample has shown.
    struct Guide: Codable {
        /// `ShiftScan.strength`, or 0 if there was no scan.
        var strength = 0.0
        /// By split, the offsets that are not ruled out.
        var offsets: [[Int]] = []
        /// For tagged tokens, the commonest tag.
        var outsideTag: [UInt8]?

        var allowsSearch: Bool { outsideTag != nil || strength >= ShiftScan.minStrength }

        /// The number of shifted rows that stand out clearly.
        var rowsToConfirm: Int { outsideTag == nil ? min(max(300, Int(100 / (strength * strength))), 4000) : 1000 }
    }

    private struct Stretch: Codable {
        let split: Int
        var ordinals: ClosedRange<Int>
        let offset: Int
        var score: Double
    }

    private static let segmentLength = 32_768
    private static let scanLength = 4096
    /// Segments overlap, so that a short stretch is whole in one of them.
    private static let overlap = 128
    /// The screen is trusted if it has this share of the scan's strength, or can see a few hundred shifted rows.
    private static let (minShareOfStrength, sufficientStrength) = (0.4, 0.3)
    /// The scan takes about so many times as long for a row as the screen.
    private static let costOfScan = 20
    /// The rows beyond each end of a stretch that show where it ends.
    private static let margin = 100
    /// Stretches with one offset that are closer than this are taken for one.
    private static let maxInterruption = 1000

    private var stretches: [Stretch] = []
    /// The number of rows that were beyond the limit.
    private(set) var unsearchedRowCount = 0

    /// - Parameter splits: Those that the sample does not cover.
    init(in part: MeasuredData, splits: [Int], target: String, _ layout: ModelColumns, _ guide: Guide) {
        for split in splits where part.splits[split].rowCount > 0 {
            guard let column = part.splits[split].table[target] else { continue }
            if let tag = guide.outsideTag {
                add(Self.longestRun(of: tag, in: column).map { [($0, 0, Double($0.count))] } ?? [], split, part)
            } else {
                searchForShifts(in: split, of: part, target: column, layout, guide)
            }
        }
    }

    mutating func merge(_ other: SuspectStretches) {
        stretches += other.stretches
        unsearchedRowCount += other.unsearchedRowCount
    }

    /// The ordinals around both ends of a split's strongest stretches.
    ///
    /// - Parameter inside: The number of rows that are taken within each end.
    func ordinals(in split: Int, inside: Int) -> [Range<Int>] {
        var joined: [Stretch] = []
        let own = stretches.filter { $0.split == split }
        for stretch in own.sorted(by: { ($0.offset, $0.ordinals.lowerBound) < ($1.offset, $1.ordinals.lowerBound) }) {
            guard let last = joined.last, last.offset == stretch.offset,
                stretch.ordinals.lowerBound <= last.ordinals.upperBound + Self.maxInterruption
            else {
                joined.append(stretch)
                continue
            }
            let end = max(last.ordinals.upperBound, stretch.ordinals.upperBound)
            joined[joined.count - 1].ordinals = last.ordinals.lowerBound...end
            joined[joined.count - 1].score = max(last.score, stretch.score)
        }
        return joined.sorted { $0.score > $1.score }.prefix(ShiftScan.maxStretches).flatMap { stretch in
            let (start, end) = (stretch.ordinals.lowerBound, stretch.ordinals.upperBound + 1)
            return [start - Self.margin..<min(start + inside, end), max(end - inside, start)..<end + Self.margin]
        }
    }

    private mutating func add(
        _ found: [(rows: ClosedRange<Int>, offset: Int, score: Double)], _ split: Int, _ part: MeasuredData
    ) {
        stretches += found.map { rows, offset, score in
            let ordinals = part.splits[split].ordinal(rows.lowerBound)...part.splits[split].ordinal(rows.upperBound)
            return Stretch(split: split, ordinals: ordinals, offset: offset, score: score)
        }
    }

    // MARK: - Shifts

    private mutating func searchForShifts(
        in split: Int, of part: MeasuredData, target: Column, _ layout: ModelColumns, _ guide: Guide
    ) {
        guard part.labelColumn == nil || part.hasLabels(split) else { return }
        let screen = Self.screen(split, of: part, target: target, layout)
        // Each part and split gets its share of the limit.
        let allRows = part.outline.splits.reduce(0) { $0 + $1.rowCount }
        var allowance = Double(part[LabelAlignment.maxRows]) / Double(allRows) * Double(target.count)
        let screenedCount = allowance < Double(target.count) ? Int(allowance) : target.count
        unsearchedRowCount += target.count - screenedCount
        allowance -= Double(screenedCount)
        guard screenedCount > 0 else { return }
        let segments = Self.overlappingBlocks(of: 0..<screenedCount, maxLength: Self.segmentLength)
        // The screen only proposes, so it may be a little less strict than the check.
        let (offsets, minZ) = (guide.offsets[split], 0.9 * part[LabelAlignment.failZ])
        let screened = parallelMap(segments.count, threads: part.settings.threads) {
            screen.search(segments[$0], offsets: offsets, minZ: minZ)
        }
        var found = screened.flatMap(\.stretches)
        let minStrength = min(Self.minShareOfStrength * guide.strength, Self.sufficientStrength)
        let unclear = zip(segments, screened).filter { $1.strength < minStrength }
            .flatMap { segment, _ in Self.overlappingBlocks(of: segment, maxLength: Self.scanLength) }.filter(
                screen.targetsVary)
        var covered = 0
        for rows in unclear {
            let newRowCount = rows.upperBound - max(covered, rows.lowerBound)
            covered = rows.upperBound
            allowance -= Double(newRowCount * Self.costOfScan)
            guard allowance >= 0 else {
                unsearchedRowCount += newRowCount
                continue
            }
            let block = ModelSample(
                part, rows: part.splits.indices.map { $0 == split ? Array(rows) : [] }, layout: layout)
            let scan = LabelAlignment.scan(block, target: target.name)
            found +=
                scan?.stretches(in: 0..<rows.count, offsets: offsets, minZ: minZ).map { $0.moved(by: rows.lowerBound) }
                ?? []
        }
        add(found.map { ($0.rows, $0.offset, $0.z) }, split, part)
    }

    private static func screen(_ split: Int, of part: MeasuredData, target: Column, _ layout: ModelColumns)
        -> ShiftScreen
    {
        let table = part.splits[split].table
        func numbers(_ column: Column) -> [Double] { column.asNumbers() ?? Array(repeating: .nan, count: column.count) }
        let targets: ShiftScreen.Targets =
            part.labelColumn == nil
            ? .texts(PackedTexts(target))
            : layout.labelIsContinuous ? .numbers(numbers(target)) : .classes(part.labelCodes!.codes[split])
        let inputs: ShiftScreen.Inputs
        if let text = layout.inputText, part.labelColumn == nil || layout.inputIsProse || layout.features.isEmpty {
            inputs = .words(PackedTexts(table[text]!))
        } else {
            inputs = .bins(
                layout.features.map { name, kind in
                    kind == .numbers
                        ? ShiftScreen.bins(of: numbers(table[name]!))
                        : ShiftScreen.bins(of: part.valueCodes(name).codes[split])
                })
        }
        return ShiftScreen(inputs: inputs, targets: targets, maxTextBytes: ModelSample.maxTextBytes)
    }

    /// Divides rows evenly, and lets each block start a little before the last one ends.
    private static func overlappingBlocks(of rows: Range<Int>, maxLength: Int) -> [Range<Int>] {
        rows.blocks(threads: (rows.count + maxLength - 1) / maxLength, maxSize: maxLength)
            .map { max(rows.lowerBound, $0.lowerBound - overlap)..<$0.upperBound }
    }

    // MARK: - Tags

    /// The longest run of rows that have only one given tag, if it is long enough to be reported.
    private static func longestRun(of tag: [UInt8], in column: Column) -> ClosedRange<Int>? {
        let isUntagged = column.asText().withCells { cells in
            (0..<column.count).map { row in
                let tags = cells[row].lazy.split { $0 <= 0x20 }
                return !tags.isEmpty && tags.allSatisfy { $0.elementsEqual(tag) }
            }
        }
        let longest = isUntagged.indices.split { !isUntagged[$0] }.max { $0.count < $1.count }
        return longest.flatMap { $0.count < LabelAlignment.minUntaggedRows ? nil : $0.first!...$0.last! }
    }
}
