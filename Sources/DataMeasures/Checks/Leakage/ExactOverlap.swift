internal import DatasetReader
internal import TableIO

/// `leakage.exact_overlap`: finds rows that appear in more than one split.
///
/// Rows are matched by a 64-bit hash and verified byte for byte, so the counts are exact. If there are non-integer
/// numbers, rows are also compared within a tolerance (`NumericOverlap`).
struct ExactOverlap: InMemoryCheck {
    let id = "leakage.exact_overlap"
    let title = "Duplicate rows across splits"

    static let maxShare = Threshold(
        "leakage.exact_overlap.share_fail", 0,
        "share of a split's rows found in another split above which the check fails, unless chance explains "
            + "them; every such row inflates scores",
        within: 0...1)
    var thresholds: [Threshold] { [NumericOverlap.tolerance, Self.maxShare] }

    /// The significance level at which rows that match within the tolerance count as copies.
    private static let significance = 0.01

    /// How rows are compared: as written, after text normalisation, without the label, by the prompt alone, or with a
    /// numeric tolerance. All but the last must have the raw values of `MeasuredData.Variant`.
    private enum Variant: String {
        case raw, normalised, features, prompts, tolerance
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
        /// Rows match, but their share is within `maxShare`.
        case fewRows
        /// Enough rows match to fail the check.
        case rows
    }

    /// The summary suffix for a tolerance search that stopped early.
    private static let incomplete = "; not all rows that may match within the numeric tolerance were compared"

    /// An overlap, compared with what chance would produce.
    private struct Assessment {
        let overlap: Overlap
        let severity: Severity
        /// Set only for the `tolerance` variant.
        let numeric: NumericOverlap.Matches?
        var chance: ChanceMatches?
        /// The number of rows whose duplicate also has the same identifier, or `nil` if there is no identifier column.
        var sameIdentifier: Int?

        /// The number of exact matches expected by chance, or `nil` if it is negligible.
        var expectedByChance: Double? { chance.flatMap { $0.expected > 0.01 ? $0.expected : nil } }
    }

    func measure(_ data: MeasuredData) -> Finding {
        guard data.splits.count > 1 else { return .missingInput(.splits) }
        guard !data.variants.isEmpty else { return .skipped(data.reasonForNoComparison) }
        let numeric = NumericOverlap(data)
        let overlaps = assess(data, numeric)
        let assessment = worst(overlaps, data)
        let worst = assessment.overlap
        let isComplete = overlaps.allSatisfy { $0.numeric?.isComplete ?? true }
        let verdict: Verdict =
            switch assessment.severity {
            case .nothing, .chance: .pass
            case .inconclusive, .features, .fewRows: .warn
            // If the texts are transcripts, equal rows may still be different recordings.
            case .rows: data.roles.textIsAnswer ? .warn : .fail
            }
        let examples = assessment.severity <= .chance ? [] : worst.rows.prefix(data.settings.exampleLimit)
        let table = table(data)
        return .measured(
            Measurement(
                verdict: verdict,
                summary: summary(assessment, data) + (isComplete ? "" : Self.incomplete), advice: advice(worst, data),
                values: ["pairs": table.values(overlaps)],
                examples: examples.map { row in
                    ReportValue(
                        data.example(split: worst.from, row: row),
                        adding: [
                            "in": .text(data.splits[worst.other].name),
                            "variant": .text(worst.variant.rawValue),
                            "twin_row": duplicate(of: row, worst, numeric, data),
                        ])
                },
                figures: [
                    table.figure("Rows shared between splits", overlaps),
                    matrix(overlaps.map(\.overlap), data),
                ],
                rows: { flaggedRows(overlaps.map(\.overlap), data) }))
    }

    /// Rows share a group if any exact comparison links them. Matches within the tolerance have no group.
    private func flaggedRows(_ overlaps: [Overlap], _ data: MeasuredData) -> [FlaggedRow] {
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
        return data.leakedRows(overlaps) { overlap, row in
            overlap.variant == .tolerance ? nil : FlaggedRow.Group(linked.find(raw.groupOfRow[overlap.from][row]))
        }
    }

    private func assess(_ data: MeasuredData, _ numeric: NumericOverlap?) -> [Assessment] {
        let label = data.roles.label.map(\.column).flatMap { data.hasColumn($0) ? $0 : nil }
        let exact = data.variants.flatMap { compared in
            Overlap.all(of: data, [Variant(rawValue: compared.rawValue)!], label: label) { _ in
                data.rowGroups(compared).groupOfRow
            }
        }
        let id = data.roles.id.map(\.column).flatMap { data.hasColumn($0) ? $0 : nil }
        return exact.map { overlap in
            guard !overlap.rows.isEmpty else { return Assessment(overlap: overlap, severity: .nothing, numeric: nil) }
            let variant = MeasuredData.Variant(rawValue: overlap.variant.rawValue)!
            let chance = ChanceMatches(data, from: [overlap.from], in: [overlap.other], variant)
            let isSmall = overlap.share(data) <= data[Self.maxShare]
            let severity: Severity =
                !chance.exceedsChance
                ? .chance : overlap.variant == .features ? .features : isSmall ? .fewRows : .rows
            return Assessment(
                overlap: overlap, severity: severity, numeric: nil, chance: chance,
                sameIdentifier: id.map { overlap.count(withSame: $0, data.rowGroups(variant).groupOfRow, data) })
        }
            + (numeric?.matches ?? []).map { matches in
                Assessment(
                    overlap: Overlap(
                        from: matches.from, other: matches.other, variant: .tolerance, rows: matches.rows,
                        distinct: matches.distinct), severity: severity(matches), numeric: matches)
            }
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

    /// Picks the overlap for the summary: by severity, then whole rows before features, then overlap with training.
    private func worst(_ overlaps: [Assessment], _ data: MeasuredData) -> Assessment {
        func rank(_ assessment: Assessment) -> (Severity, Int, Int, Double) {
            (
                assessment.severity, assessment.overlap.variant == .features ? 0 : 1,
                assessment.overlap.other == data.trainingSplit ? 1 : 0, assessment.overlap.share(data)
            )
        }
        return overlaps.max { rank($0) < rank($1) }!
    }

    private func table(_ data: MeasuredData) -> FindingTable<Assessment> {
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

    private func summary(_ assessment: Assessment, _ data: MeasuredData) -> String {
        let worst = assessment.overlap
        let noun = data.roles.textIsAnswer ? "transcript" : worst.variant == .prompts ? "prompt" : "row"
        guard assessment.severity > .nothing else { return "no \(noun) appears in more than one split" }
        guard !worst.rows.isEmpty else { return "no \(noun) of a split was found in another one" }
        let from = data.splits[worst.from]
        let rows = "\(Wording.count(worst.rows.count)) of \(Wording.count(from.rowCount)) \(from.name) \(noun)s "
        let verb = worst.rows.count == 1 ? "is" : "are"
        let qualifier =
            switch worst.variant {
            case .raw, .prompts: ""
            case .normalised: " once normalised"
            case .features: ", ignoring the label"
            case .tolerance: " within the tolerance of numbers"
            }
        let conflicts =
            worst.conflicting > 0 ? "; \(Wording.count(worst.conflicting)) of them with another label there" : ""
        let reason = assessment.severity == .chance ? assessment.chance.map { "; \($0.explanation)" } ?? "" : ""
        return rows + "\(verb) also in \(data.splits[worst.other].name)" + qualifier + identifiers(assessment, data)
            + conflicts
            + reason
    }

    /// Describes whether the duplicates share identifiers. Rows are compared without them, since copies often get new
    /// ones.
    private func identifiers(_ assessment: Assessment, _ data: MeasuredData) -> String {
        guard let id = data.roles.id?.column, let count = assessment.sameIdentifier else { return "" }
        switch count {
        case 0: return ", each with another '\(id)'"
        case assessment.overlap.rows.count: return ", with the same '\(id)'"
        default: return ", \(Wording.count(count)) of them with the same '\(id)'"
        }
    }

    private func advice(_ worst: Overlap, _ data: MeasuredData) -> String {
        let from = data.splits[worst.from].name
        if data.roles.textIsAnswer {
            return "Different recordings in the two splits have the same transcript. If the model must transcribe "
                + "unseen sentences, split by text as well."
        }
        guard !worst.rows.isEmpty else {
            return "No single numeric column separates the rows well enough to search them. Drop near-constant "
                + "columns, or set leakage.exact_overlap.tolerance to 0 to compare numbers exactly."
        }
        return "Memorisation inflates the scores on \(from). Drop these rows from "
            + "\(data.splits[worst.other].name), or split again and keep duplicates together."
    }

    /// Charts the share of each split's rows that are in each other split, after normalisation if there is text.
    private func matrix(_ overlaps: [Overlap], _ data: MeasuredData) -> Figure {
        let variant: Variant = data.variants.contains(.normalised) ? .normalised : .raw
        let names = data.splits.map(\.name)
        let matches = overlaps.filter { $0.variant == variant }
        func rows(_ from: Int, _ other: Int) -> Int? {
            matches.first { $0.from == from && $0.other == other }?.rows.count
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

    /// The first row of the other split that equals `row`.
    private func duplicate(
        of row: Int, _ overlap: Overlap, _ numeric: NumericOverlap?, _ data: MeasuredData
    ) -> ReportValue {
        let duplicate: Int?
        if let compared = MeasuredData.Variant(rawValue: overlap.variant.rawValue) {
            let groups = data.rowGroups(compared).groupOfRow
            let group = groups[overlap.from][row]
            duplicate = groups[overlap.other].firstIndex(of: group)
        } else {
            duplicate = numeric?.duplicate(of: row, overlap.from, in: overlap.other)
        }
        return duplicate.map { data.splits[overlap.other].reportedLocation(of: $0) } ?? .null
    }
}
