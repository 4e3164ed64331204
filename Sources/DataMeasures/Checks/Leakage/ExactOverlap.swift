internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import QuorumCore

/// `leakage.exact_overlap`: finds rows that appear in more than one split.
///
/// Rows are compared byte for byte on one machine, and by their `RowKey` in a distributed job. If there are non-integer
/// numbers, rows are also compared within a tolerance (`NumericOverlap`).
struct ExactOverlap: Check {
    let id = "leakage.exact_overlap"
    let title = "Copies across splits"
    let approach = CheckApproach.search
    let needs: [MissingInput] = [.splits]
    let traits: Set<CheckTrait> = [.comparesSplits, .comparesTexts, .findsCopies]
    let likeness: Likeness? = .sameInput
    let advice = "Remove the copies outside training, or keep all copies in one split."

    static let maxShare = Threshold(
        "leakage.exact_overlap.share_fail", 0,
        "share of a split's rows found in another split above which the check fails, unless chance explains "
            + "them; every such row inflates scores",
        within: 0...1)
    var thresholds: [Threshold] { [NumericOverlap.tolerance, NumericOverlap.maxComparisons.threshold, Self.maxShare] }

    /// The significance level at which rows that match within the tolerance count as copies.
    private static let significance = 0.01

    /// How rows are compared: as written, after text normalisation, without the label, by the prompt alone, with the
    /// identifier, or with a numeric tolerance. All but the last must have the raw values of `RowEquality`.
    private enum Variant: String {
        case raw, normalised, features, prompts, records
        case recordFeatures = "record_features"
        case tolerance
    }

    private typealias Overlap = SplitOverlap<Variant>

    /// How strongly an overlap indicates leakage, from weakest to strongest.
    private enum Severity: Comparable {
        case nothing
        /// No more rows match than expected by chance.
        case chance
        /// The tolerance search was incomplete, or could not rule out chance.
        case inconclusive
        /// Rows match when the label is ignored.
        case features
        /// All rows that match are stock phrases.
        case stockPhrases
        /// Rows match, but their share is within `maxShare`.
        case fewRows
        /// Enough rows match to fail the check.
        case rows
    }

    /// The caveat of a tolerance search that stopped early.
    private static let incomplete: Message = "not all rows that may match within the numeric tolerance were compared"

    /// An overlap, compared with what chance would produce.
    private struct Assessment {
        let overlap: Overlap
        let severity: Severity
        /// Set only for the `tolerance` variant.
        let numeric: NumericOverlap.Matches?
        var chance: ChanceMatches?
        /// The first distinct rows. Not set for the `tolerance` variant.
        var first: [TwinRows] = []
        /// The number of rows whose duplicate also has the same identifier, or `nil` if there is no identifier column.
        var sameIdentifier: Int?

        /// The number of exact matches expected by chance, or `nil` if it is negligible.
        var expectedByChance: Double? { chance.flatMap { $0.expected > 0.01 ? $0.expected : nil } }
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        guard !data.variants.isEmpty else { return data.outcomeWithoutComparison }
        let (numeric, exact) = try together(
            { try NumericOverlap(data) }, { try data.variants.mapTogether { try assess($0, data) } })
        let records = try assessRecords(among: exact.flatMap { $0 }, data)
        let inexact = zip(data.splitPairs, numeric?.matches ?? []).map { pair, matches in
            Assessment(overlap: Overlap(pair, .tolerance, matches.count), severity: severity(matches), numeric: matches)
        }
        let overlaps = exact.flatMap { $0 } + records + inexact
        let ranked = ranked(overlaps, data)
        let isComplete = overlaps.allSatisfy { $0.numeric?.isComplete ?? true }
        let nearRows = try inexact.map { try numeric!.matchingRows(from: $0.overlap.from, other: $0.overlap.other) }
        let extent = data.splitPairs.map { pair in
            overlaps.filter { ($0.overlap.from, $0.overlap.other) == pair && $0.severity > .chance }.map(\.overlap.rows)
                .max() ?? 0
        }
        // Among the matches that chance explains, only the repeated records are known to be copies.
        let listed = overlaps.filter { records.isEmpty || $0.severity > .chance }
        let table = table(data)
        let alarms = ranked.filter { $0.severity > .chance }
        var findings = alarms.map { finding(for: $0, among: alarms, data) }
        let examples = try findings.quoteRows { try self.examples(alarms[$0], numeric, data) }
        return .measured(
            Measurement(
                findings: findings, overview: overview(ranked[0], data), caveats: isComplete ? [] : [Self.incomplete],
                values: ["pairs": table.values(overlaps)],
                examples: examples,
                figures: [
                    table.figure("Rows shared between splits", overlaps),
                    matrix(overlaps.map(\.overlap), data),
                ], extent: extent,
                // Cleaning neither compares within a tolerance nor separates equal transcripts, and keeps
                // the matches that chance explains.
                isRepairable: !data.roles.textIsAnswer && ranked[0].chance?.exceedsChance != false
                    && inexact.allSatisfy { $0.severity <= .chance || $0.numeric?.inexact == 0 },
                rows: try data.flaggedRows { flaggedRows(listed.map(\.overlap), nearRows, $0) },
                gaps: numeric?.gaps ?? []))
    }

    /// Returns the pairs of rows of an undivided dataset that are equal by any exact comparison.
    func ties(in data: MeasuredData) -> [[Int]] {
        // Rows that are equal as written are equal by the other comparisons too.
        data.variants.filter { $0 != .raw }.map(data.rowGroups).flatMap {
            TiedRows.pairs(sharing: $0.groupOfRow[0], count: $0.groupCount).pairs
        }
    }

    /// Rows share a group if any exact comparison links them. Matches within the tolerance have no group.
    ///
    /// - Parameter nearRows: The rows that match within the tolerance, for each of `splitPairs`.
    private func flaggedRows(_ overlaps: [Overlap], _ nearRows: [[Int]], _ data: MeasuredData) -> [FlaggedRow] {
        let raw = data.rowGroups(.raw)
        var linked = UnionFind(count: raw.groupCount)
        for variant in data.variants where variant != .raw {
            let groups = data.rowGroups(variant)
            var firsts = [Int32?](repeating: nil, count: groups.groupCount)
            for (group, rawGroup) in zip(groups.groupOfRow.joined(), raw.groupOfRow.joined()) {
                if let first = firsts[Int(group)] {
                    linked.union(first, rawGroup)
                } else {
                    firsts[Int(group)] = rawGroup
                }
            }
        }
        let pairs = data.splitPairs
        lazy var records = data.rowGroups(data.variants.contains(.features) ? .recordFeatures : .records)
        return data.leakedRows(overlaps) { overlap in
            guard let variant = RowEquality(rawValue: overlap.variant.rawValue) else {
                return nearRows[pairs.firstIndex { $0 == (overlap.from, overlap.other) }!]
            }
            return GroupedRows(data.rowGroups(variant)).sharedEntries(from: overlap.from, other: overlap.other)
        } group: { overlap, row in
            switch overlap.variant {
            case .tolerance: nil
            case .records, .recordFeatures: FlaggedRow.Group(records.groupOfRow[overlap.from][row], scope: 1)
            default: FlaggedRow.Group(linked.find(raw.groupOfRow[overlap.from][row]))
            }
        }
    }

    /// Assesses each of `splitPairs`.
    private func assess(_ variant: RowEquality, _ data: PartitionedData) throws -> [Assessment] {
        let id = data.roles.id.map(\.column).flatMap { data.hasColumn($0) ? $0 : nil }
        let pairs = data.splitPairs
        let all = try data.sharedRows(variant).get()
        return try all.enumerated().mapTogether { index, shared in
            let pair = pairs[index]
            let reported = Variant(rawValue: variant.rawValue)!
            guard shared.count.rows > 0 else {
                return Assessment(overlap: Overlap(pair, reported, shared.count), severity: .nothing, numeric: nil)
            }
            let sameIdentifier = id.map { data.countRows(withSame: $0, variant) }
            let sameLabel = shared.areLabelsKnown ? nil : data.countRows(withSame: data.labelColumn!, variant)
            let (chance, stock) = try together(
                {
                    variant.comparesIdentifier
                        ? nil : try ChanceMatches(data, from: [pair.from], in: [pair.other], variant)
                },
                { variant.comparesIdentifier ? 0 : try data.sharedStockPhrases(variant)[index] })
            let conflicting = shared.labels.labeled - (try sameLabel?.get()[index] ?? shared.labels.same)
            let overlap = Overlap(pair, reported, shared.count, conflicting: conflicting)
            let isSmall = Double(overlap.rows - stock) <= data[Self.maxShare] * Double(data.splits[pair.from].rowCount)
            // A picture with another label is still that picture.
            let ignoresLabel = variant.withoutIdentifier == .features && data.schema.shape != .picture
            let severity: Severity =
                chance?.exceedsChance == false
                ? .chance
                : ignoresLabel ? .features : stock == overlap.rows ? .stockPhrases : isSmall ? .fewRows : .rows
            return Assessment(
                overlap: overlap, severity: severity, numeric: nil, chance: chance, first: shared.first.sorted,
                sameIdentifier: try sameIdentifier?.get()[index])
        }
    }

    /// Assesses the rows that are equal in the identifier too, for the splits whose matches chance explains.
    private func assessRecords(among assessments: [Assessment], _ data: PartitionedData) throws -> [Assessment] {
        let excused = assessments.filter { $0.severity == .chance && $0.overlap.variant != .normalised }.map(\.overlap)
        return try excused.mapTogether { overlap -> [Assessment] in
            let variant = RowEquality(rawValue: overlap.variant.rawValue)!
            guard let records = try data.repeatedRecords(variant, in: overlap.from, and: overlap.other) else {
                return []
            }
            return try assess(records, data).filter {
                ($0.overlap.from, $0.overlap.other) == (overlap.from, overlap.other)
            }
        }.flatMap { $0 }
    }

    /// Rates only the inexact matches, since other variants cover the exact ones. They indicate leakage if there are
    /// significantly more than expected by chance.
    private func severity(_ matches: NumericOverlap.Matches) -> Severity {
        guard matches.isComplete else { return .inconclusive }
        guard matches.inexact > 0 else { return .nothing }
        guard let p = matches.p, let byChance = matches.byChance else { return .inconclusive }
        // Also require a large effect: with many rows, even slight clustering is significant.
        let exceedsChance = p < Self.significance && Double(matches.inexact) > 2 * byChance
        return exceedsChance ? .rows : byChance > 0 ? .nothing : .inconclusive
    }

    /// Sorts the worst overlap first: by severity, then whole rows before features, then overlap with training.
    private func ranked(_ overlaps: [Assessment], _ data: PartitionedData) -> [Assessment] {
        func rank(_ assessment: Assessment) -> (Severity, Int, Int, Double) {
            (
                assessment.severity, assessment.overlap.variant == .features ? 0 : 1,
                assessment.overlap.other == data.trainingSplit ? 1 : 0, assessment.overlap.share(data)
            )
        }
        return overlaps.sorted { rank($0) > rank($1) }
    }

    private func table(_ data: PartitionedData) -> FindingTable<Assessment> {
        let tolerance: FindingTable<NumericOverlap.Matches> = [
            .number("by_chance") { $0.byChance }, .pValue("p") { $0.p }, .json("complete") { .bool($0.isComplete) },
        ]
        return [
            .group(Overlap.table(data)) { $0.overlap },
            .count("same_id") { $0.sameIdentifier }.omittingNull(),
            .number("by_chance") { $0.expectedByChance }.omittingNull(),
            .group(tolerance) { $0.numeric },
        ]
    }

    /// - Parameter alarms: All overlaps that chance does not explain, the worst first.
    private func finding(for assessment: Assessment, among alarms: [Assessment], _ data: PartitionedData) -> Finding {
        let overlap = assessment.overlap
        // If the texts are transcripts, equal rows may still be different recordings.
        let verdict = Verdict(fails: assessment.severity == .rows && !data.roles.textIsAnswer, warns: true)
        // A report lists the comparison with the most rows, but a stricter one may have decided the verdict.
        let worst = alarms.first { ($0.overlap.from, $0.overlap.other) == (overlap.from, overlap.other) }!
        let stated = worst.overlap.rows > 0 && worst.overlap.rows < overlap.rows ? [worst, assessment] : [assessment]
        return data.finding(
            verdict, rows: overlap.rows, from: overlap.from, other: overlap.other,
            statement: stated.map { statement($0, data) }.joined(by: "; "), advice: specificAdvice(overlap, data))
    }

    private func overview(_ worst: Assessment, _ data: PartitionedData) -> String {
        if worst.severity == .chance { return "\(statement(worst, data)); \(worst.chance!.explanation)" }
        let inputNoun = worst.overlap.variant == .prompts ? data.schema.shape.inputNoun : "row"
        return "no \(data.roles.textIsAnswer ? "transcript" : inputNoun) appears in more than one split"
    }

    private func statement(_ assessment: Assessment, _ data: PartitionedData) -> Message {
        let overlap = assessment.overlap
        let (from, other) = (data.splits[overlap.from].name, data.splits[overlap.other].name)
        guard overlap.rows > 0 else { return "rounded copies of \(from) rows in \(other) cannot be ruled out" }
        let rows = countedRows(overlap, data)
        let isOne = overlap.rows == 1
        let match: Message =
            switch overlap.variant {
            case .raw, .prompts, .records: Message("\(rows) \(isOne ? "is" : "are") also in \(other)")
            case .normalised: Message("\(rows) \(isOne ? "is" : "are") also in \(other) once normalised")
            case .features, .recordFeatures:
                Message("\(rows) \(isOne ? "is" : "are") also in \(other), ignoring the label")
            case .tolerance: Message("\(rows) \(isOne ? "is" : "are") also in \(other) within the tolerance of numbers")
            }
        var clauses = [identifiers(assessment, data).map { [match, $0].joined(by: ", ") } ?? match]
        if overlap.conflicting > 0 {
            clauses.append(Message("\(count: overlap.conflicting) of them with another label there"))
        }
        if let chance = assessment.chance, chance.lacksRepeats {
            clauses.append(Message("rows that are equal by chance would also repeat within a split, but hardly do"))
        } else if assessment.severity == .stockPhrases {
            clauses.append(Message("all are short stock phrases"))
        }
        return clauses.joined(by: "; ")
    }

    /// Counts the overlap in terms of what was compared, such as `3 of 200 test prompts`.
    private func countedRows(_ overlap: Overlap, _ data: PartitionedData) -> Message {
        let (rows, total, split) = (overlap.rows, data.splits[overlap.from].rowCount, data.splits[overlap.from].name)
        if data.roles.textIsAnswer { return "\(count: rows) of \(count: total) \(split) transcripts" }
        guard overlap.variant == .prompts else { return "\(count: rows) of \(count: total) \(split) rows" }
        switch data.schema.shape {
        case .completion, .chat, .preference: return "\(count: rows) of \(count: total) \(split) prompts"
        case .translation, .tokens: return "\(count: rows) of \(count: total) \(split) sentences"
        case .picture: return "\(count: rows) of \(count: total) \(split) images"
        default: return "\(count: rows) of \(count: total) \(split) inputs"
        }
    }

    /// Describes whether the duplicates share identifiers. Rows are compared without them, since copies often get new
    /// ones.
    private func identifiers(_ assessment: Assessment, _ data: PartitionedData) -> Message? {
        if [.records, .recordFeatures].contains(assessment.overlap.variant) {
            return "with the same '\(data.roles.recordIdentifier!)'"
        }
        guard let id = data.roles.id?.column, let count = assessment.sameIdentifier else { return nil }
        switch count {
        case 0: return "each with another '\(id)'"
        case assessment.overlap.rows: return "with the same '\(id)'"
        default: return "\(count: count) of them with the same '\(id)'"
        }
    }

    private func specificAdvice(_ overlap: Overlap, _ data: PartitionedData) -> Message {
        let from = data.splits[overlap.from].name
        if data.roles.textIsAnswer {
            return "Different recordings in the two splits have the same transcript. If the model must transcribe "
                + "unseen sentences, split by text as well."
        }
        guard overlap.rows > 0 else {
            return "No single numeric column separates the rows well enough to search them. Drop near-constant "
                + "columns, or set leakage.exact_overlap.tolerance to 0 to compare numbers exactly."
        }
        return "Memorisation inflates the scores on \(from). Drop these rows from \(from), "
            + "or split again and keep duplicates together."
    }

    /// Charts the share of each split's rows that are in each other split, after normalisation if there is text.
    private func matrix(_ overlaps: [Overlap], _ data: PartitionedData) -> Figure {
        let variant: Variant = data.variants.contains(.normalised) ? .normalised : .raw
        let names = data.splits.map(\.name)
        let matches = overlaps.filter { $0.variant == variant }
        func rows(_ from: Int, _ other: Int) -> Int? {
            matches.first { $0.from == from && $0.other == other }?.rows
        }
        return .heatMap(
            HeatMap(
                title: "Share of each split's rows (left) that are in another (top), \(variant.rawValue)",
                rows: names, columns: names,
                values: names.indices.map { from in
                    names.indices.map { other in
                        rows(from, other).map { Double($0) / Double(max(1, data.splits[from].rowCount)) }
                    }
                },
                words: names.indices.map { from in
                    names.indices.map { other in
                        rows(from, other).map { Wording.percent($0, of: data.splits[from].rowCount) } ?? "–"
                    }
                }))
    }

    /// The first rows of the overlap, each with the first row of the other split that matches it.
    private func examples(
        _ assessment: Assessment, _ numeric: NumericOverlap?, _ data: PartitionedData
    ) throws -> [ReportValue] {
        let overlap = assessment.overlap
        let limit = data.settings.exampleLimit
        let name = "\(id).\(overlap.variant.rawValue).\(overlap.from).\(overlap.other)"
        let first =
            overlap.variant == .tolerance
            ? try numeric!.firstMatches(from: overlap.from, other: overlap.other, limit: limit) : assessment.first
        // The first rows all belong to the first groups.
        let variant = RowEquality(rawValue: overlap.variant.rawValue) ?? .raw
        let (rows, twins) = try together(
            {
                try data.firstRows(
                    "\(name).examples", variant, in: overlap.from, withKeys: [first.map(\.row.key)], limit: limit)[0]
            }, { try data.describe("\(name).twins", first.map(\.twin)) })
        let twinOfKey = Dictionary(first.map { ($0.row.key, $0.twin) }) { first, _ in first }
        return rows.map { found in
            ReportValue(
                found.description.example,
                adding: [
                    "in": .text(data.splits[overlap.other].name),
                    "variant": .text(overlap.variant.rawValue),
                    "twin_row": twins[twinOfKey[found.row.key]!]!.location,
                    "twin_text": .text(twins[twinOfKey[found.row.key]!]!.text),
                ])
        }
    }
}
