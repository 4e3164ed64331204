internal import DatasetReader
internal import Glibc
internal import MapReduce
internal import QuorumCore
internal import RowAnalysis
internal import TableIO

/// `labels.alignment`: finds stretches of rows whose targets belong to other inputs, as after a line that one of two
/// files lost. `ShiftScan` has the method.
///
/// The scan reads evenly spaced blocks of a large split. A cheaper pass over all rows then finds `SuspectStretches`,
/// and the scan is repeated with those.
struct LabelAlignment: Check {
    let id = "labels.alignment"
    let title = "Targets shifted against their inputs"
    let approach = CheckApproach.search
    let traits: Set<CheckTrait> = [.readsLabels, .judgesLabels]
    let advice = "Find the lost or extra line where the stretch begins, and move the answers back."

    static let failZ = Threshold(
        "labels.alignment.z_fail", 5,
        "z-score of a stretch's better fit at an offset at which the check fails; it allows for 10,000 stretches")
    /// About a minute's work: 200,000 rows take 0.1 CPU seconds, or 3 where they need the scan itself.
    static let maxRows = SearchLimit("labels.alignment.max_rows", 100_000_000, "rows of all splits")
    var thresholds: [Threshold] { [Self.failZ, Self.maxRows.threshold] }

    private static let minRows = 64
    /// So many untagged sentences in a row are more than one document without entities.
    static let minUntaggedRows = 100
    /// The number of rows that have as many stretches as `failZ` allows for.
    private static let rowsAllowedFor = 8000.0

    /// Consecutive rows of a split whose targets are shifted or missing.
    private struct FaultyStretch: Codable {
        var finding: Finding
        let split: Int
        /// The rows in the sample's data, which is the whole dataset on one machine.
        let rows: ClosedRange<Int>

        var flaggedRows: [FlaggedRow] {
            let reason = FlaggedRow.Reason(finding.kind!, column: finding.column)
            return rows.map { FlaggedRow(split: split, row: $0, reason: reason) }
        }
    }

    /// What the rows of a sample show.
    private struct Result: Codable {
        var stretches: [FaultyStretch] = []
        /// The findings about whole splits, if there is no stretch.
        var unrelated: [Finding] = []
        var guide = SuspectStretches.Guide()
        var rowCount = 0

        var findings: [Finding] { stretches.map(\.finding) + unrelated }
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        guard let target = data.labelColumn ?? data.schema.targetColumn else { return .missingInput(.label) }
        if let reason = try data.reasonRowsAreVotes() { return .skipped(reason) }
        guard data.schema.windows == nil else { return .skipped("the windows of a series hold one another's targets") }
        guard data.rowCount >= Self.minRows else { return .skipped("there are fewer than \(Self.minRows) rows") }
        let blocks = try data.consecutiveRows().result(id) { examine($0, target: target, minZ: data[Self.failZ]) }
        guard let first = try blocks.get() else { return .skipped("there are no texts or feature columns to compare") }
        let isSample = !data.splitsSampledInBlocks.isEmpty
        let rest = isSample && first.guide.allowsSearch ? try searchAllRows(data, target: target, first.guide) : nil
        // The blocks may show a long stretch too, but not where it begins and ends.
        let result = rest?.confirmed.flatMap { $0.findings.isEmpty ? nil : $0 } ?? first
        var measurement = Measurement(
            listing: result.findings,
            overview: "no stretch of rows fits the targets of a nearby row better than its own",
            exampleLimit: data.settings.exampleLimit, addsUp: true,
            rows: result.stretches.isEmpty ? nil : try data.flaggedRows { _ in result.stretches.flatMap(\.flaggedRows) }
        )
        if let count = rest?.unsearchedRowCount, count > 0 {
            measurement.gaps = [SearchGap(subject: "shifted targets", rows: .init(count: count, total: data.rowCount))]
            measurement.caveats = [Message("of \(count: count) row\(plural: count), only a sample was searched")]
        } else if isSample, rest == nil {
            measurement.caveats = ModelSample.caveats(rows: first.rowCount, of: data.rowCount)
            if first.findings.isEmpty {
                measurement.caveats.append(Message("the inputs hardly tell one target from the next"))
            }
        }
        return .measured(measurement)
    }

    private func searchAllRows(_ data: PartitionedData, target: String, _ guide: SuspectStretches.Guide) throws
        -> (confirmed: Result?, unsearchedRowCount: Int)
    {
        let (layout, splits) = (try ModelColumns(data), data.splitsSampledInBlocks)
        let suspects = try data.parts.reduce("\(id).suspects") {
            SuspectStretches(in: $0, splits: splits, target: target, layout, guide)
        }.get()
        let ordinals = data.splits.indices.map { suspects.ordinals(in: $0, inside: guide.rowsToConfirm) }
        guard !ordinals.joined().isEmpty else { return (nil, suspects.unsearchedRowCount) }
        // The suspects are the extremes of more stretches, so chance gives them a higher score.
        let minZ = (pow(data[Self.failZ], 2) + 2 * log(max(1, Double(data.rowCount) / Self.rowsAllowedFor)))
            .squareRoot()
        let second = try data.consecutiveRows(and: ordinals).result("\(id).confirmed") {
            examine($0, target: target, minZ: minZ)
        }
        return (try second.get(), suspects.unsearchedRowCount)
    }

    /// Nil if there are no inputs.
    private func examine(_ sample: ModelSample, target: String, minZ: Double) -> Result? {
        guard sample.hasWords || !sample.features.isEmpty else { return nil }
        var result = Result(rowCount: sample.ranges.last!.upperBound)
        if sample.data.schema.shape == .tokens, sample.label == nil {
            (result.stretches, result.guide.outsideTag) = untaggedStretches(sample, target)
            return result
        }
        let windowOffsets = SlidingWindows.offsets(in: sample, target: target)
        if let scan = Self.scan(sample, target: target) {
            result.guide = .init(
                strength: scan.strength, offsets: Self.offsets(sample, target: target, windowOffsets: windowOffsets))
            result.stretches = zip(sample.ranges, result.guide.offsets)
                .flatMap { scan.stretches(in: $0, offsets: $1, minZ: minZ) }
                .filter { Self.changesLabels($0, sample.label) }.map { shifted($0, target, sample) }
        }
        if result.stretches.isEmpty, sample.label == nil {
            result.unrelated = UnrelatedTargets.findings(in: sample, except: Set(windowOffsets.keys))
        }
        return result
    }

    /// Nil if the target is a text, and no other text is its input.
    static func scan(_ sample: ModelSample, target: String) -> ShiftScan? {
        let data = sample.data
        let space: RowSpace
        let targets: ShiftScan.Targets
        if let label = sample.label {
            (space, targets) = (sample.space!, .labels(label))
        } else {
            guard let input = data.roles.text?.column, input != target, sample.hasWords else { return nil }
            let words = sample.words(of: [input, target])
            space = .words(words)
            targets = .texts(words, lengths: [input, target].flatMap { sample.texts($0).map(\.count) })
        }
        // Splits lie far apart, so that no row has a neighbour in another one.
        let positions = (0..<sample.ranges.last!.upperBound).map(sample.place).map {
            $0.split << 40 + data.splits[$0.split].ordinal($0.row)
        }
        return ShiftScan(inputs: space, targets: targets, positions: positions, threads: sample.threads)
    }

    /// For each split, the offsets at which inputs cannot rightly know a target.
    private static func offsets(_ sample: ModelSample, target: String, windowOffsets: [Int: Int]) -> [[Int]] {
        let first = 0..<min(sample.ranges.last!.upperBound, rowsForOffsets + 1)
        let earlier =
            sample.label.map { offsetsOfLags($0, in: sample.features) }
            ?? offsetsOfQuotations(
                of: sample.texts(target, in: first), in: sample.texts(sample.data.roles.text!.column, in: first))
        return sample.ranges.enumerated().map { split, rows in
            let excluded = earlier.union(offsetsIntoPast(rows, sample.times.first))
            return ShiftScan.offsets.filter { !excluded.contains($0.signum()) && $0.signum() != windowOffsets[split] }
        }
    }

    /// In a run of one label, as a sorted file has, a shift would change nothing.
    private static func changesLabels(_ stretch: ShiftScan.Stretch, _ label: SampleColumn?) -> Bool {
        guard let codes = label?.codes[stretch.rows] else { return true }
        return zip(codes, codes.dropFirst()).count(where: !=) >= 4
    }

    private func shifted(_ stretch: ShiftScan.Stretch, _ target: String, _ sample: ModelSample) -> FaultyStretch {
        let (distance, isBelow) = (abs(stretch.offset), stretch.offset > 0)
        let fault: Message =
            isBelow
            ? "the '\(target)' that fits a row is \(count: distance) row\(plural: distance) further down"
            : "the '\(target)' that fits a row is \(count: distance) row\(plural: distance) further up"
        let move: Message =
            isBelow
            ? "Then move '\(target)' \(count: distance) row\(plural: distance) up."
            : "Then move '\(target)' \(count: distance) row\(plural: distance) down."
        var shifted = Self.stretch(
            "shifted", stretch.rows, target, sample, saying: fault,
            advice: "Look for a lost or extra line, or a join by position, where these rows begin. \(move)")
        shifted.finding.verdict = .fail
        shifted.finding.values += .init(["offset": .integer(stretch.offset), "z": .number(stretch.z)])
        return shifted
    }

    private static func stretch(
        _ kind: String, _ rows: ClosedRange<Int>, _ target: String, _ sample: ModelSample, saying fault: Message,
        advice: Message
    ) -> FaultyStretch {
        let first = sample.place(rows.lowerBound)
        let last = sample.place(rows.upperBound)
        let split = sample.data.splits[first.split]
        let count = split.ordinal(last.row) - split.ordinal(first.row) + 1
        let finding = sample.data.finding(
            .warn, .init(Double(count), unit: Finding.Size.rowsUnit), in: [first.split], column: target, kind: kind,
            statement: "from about \(split.rowName(first.row)) to \(split.rowName(last.row)), \(fault)", advice: advice
        ).with(
            examples: rows.dropFirst(rows.count / 2).prefix(sample.data.settings.exampleLimit)
                .map { sample.example($0, target: target) },
            values: [
                "split": .text(split.name), "first_row": split.reportedLocation(of: first.row),
                "last_row": split.reportedLocation(of: last.row), "rows": .integer(count),
            ])
        return FaultyStretch(finding: finding, split: first.split, rows: first.row...last.row)
    }

    // MARK: - Inputs that rightly know another row's target

    private static let rowsForOffsets = 500

    /// The sign of the offsets that lead to earlier rows, if the rows are in the order of time.
    private static func offsetsIntoPast(_ rows: Range<Int>, _ time: SampleColumn?) -> Set<Int> {
        guard let codes = time?.codes else { return [] }
        let steps = rows.dropFirst().map { (codes[$0] - codes[$0 - 1]).signum() }
        return Set([-1, 1].filter { sign in 10 * steps.count { $0 == sign } < steps.count && steps.contains(-sign) })
    }

    /// The signs of the offsets at which a column repeats the label, as "yesterday's sales" does.
    private static func offsetsOfLags(_ label: SampleColumn, in features: [SampleColumn]) -> Set<Int> {
        guard let values = label.numbers else { return [] }
        let signs = features.compactMap(\.numbers).map { numbers in
            signsOfOffsets(rows: values.count, minShare: 0.9) {
                numbers[$0] == values[$1]
            } where: {
                values[$0] != values[$1]
            }
        }
        return Set(signs.joined())
    }

    /// The signs of the offsets at which inputs end with a target, as the turns of a dialogue do.
    private static func offsetsOfQuotations(of targets: [[UInt8]], in inputs: [[UInt8]]) -> Set<Int> {
        signsOfOffsets(rows: inputs.count, minShare: 0.2) { row, other in
            inputs[row].suffix(targets[other].count + 2).starts(with: targets[other])
                || inputs[row].suffix(targets[other].count).elementsEqual(targets[other])
        } where: { row, other in
            targets[other].count >= 10 && targets[row] != targets[other]
        }
    }

    private static func signsOfOffsets(
        rows: Int, minShare: Double, _ matches: (Int, Int) -> Bool, where isTelling: (Int, Int) -> Bool
    ) -> Set<Int> {
        let found = [-1, 1].filter { offset in
            let tried = (1..<min(rows - 1, rowsForOffsets)).filter { isTelling($0, $0 + offset) }
            return tried.count >= 10
                && Double(tried.count { matches($0, $0 + offset) }) >= minShare * Double(tried.count)
        }
        return Set(found)
    }

    // MARK: - Tags

    /// The longest run of sentences in each split whose tags are all the commonest one, if chance cannot explain it.
    private func untaggedStretches(_ sample: ModelSample, _ target: String) -> (
        stretches: [FaultyStretch], commonestTag: [UInt8]?
    ) {
        let tags = sample.texts(target).map { Set($0.split { $0 <= 0x20 }) }
        let counts = Dictionary(tags.joined().map { ($0, 1) }, uniquingKeysWith: +)
        guard let outside = counts.max(by: { ($0.value, $0.key.count) < ($1.value, $1.key.count) })?.key else {
            return ([], nil)
        }
        let isUntagged = tags.map { $0 == [outside] }
        let stretches = sample.ranges.compactMap { rows -> FaultyStretch? in
            let runs = rows.split { !isUntagged[$0] }
            guard let longest = runs.max(by: { $0.count < $1.count }), longest.count >= Self.minUntaggedRows else {
                return nil
            }
            // Elsewhere, a tagged sentence must come so often that the run lacks at least 30.
            let others = tags.count { !$0.isEmpty } - longest.count
            let tagged = tags.indices.count { !tags[$0].isEmpty && !isUntagged[$0] }
            guard others > 0, longest.count * tagged >= 30 * others else { return nil }
            return Self.stretch(
                "untagged", longest.first!...longest.last!, target, sample,
                saying: "every tag is '\(subject: String(decoding: outside, as: UTF8.self))', although "
                    + "\(percent: tagged, of: others) of the other rows have other tags",
                advice: "Find out whether these rows were ever annotated. If not, annotate or drop them.")
        }
        return (stretches, Array(outside))
    }
}
