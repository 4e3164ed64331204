internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import SemanticSimilarity
internal import TextSimilarity

/// `leakage.semantic`: finds rows that another split, or the reference, has in other words.
///
/// Whether two texts mean the same is for a person to say, so this check only warns.
struct SemanticOverlap: InMemoryCheck {
    let id = "leakage.semantic"
    let title = "Paraphrases across splits"
    let approach = CheckApproach.search
    let needs: [MissingInput] = [.splitsOrReference, .texts]
    let traits: Set<CheckTrait> = [.advisory, .findsCopies, .repairedByJoining]
    let likeness: Likeness? = .reworded
    let advice = "Compare them. If they say the same, remove one of each pair or keep both in one split."

    static let warnShare = Threshold(
        "leakage.semantic.rows_warn", 0.005,
        "share of a split's rows with a paraphrase in another split at which the check warns; people who write about "
            + "one subject produce a few by chance", within: 0...1)
    static let maxBytes = SearchLimit("leakage.semantic.max_bytes", Rewordings.defaultMaxBytes, "bytes of text")
    var thresholds: [Threshold] { [Self.warnShare, Self.maxBytes.threshold] }

    private static let gapSubject = "paraphrases across splits"

    func measure(_ data: MeasuredData) -> CheckOutcome {
        if let outcome = Rewordings.outcomeIfSkipped(data) { return outcome }
        let rewordings = data.rewordings(within: Self.maxBytes)
        let betweenSplits = data.splitPairs.filter { data.keepsSharedRows($0.other, over: $0.from) }
            .compactMap { from, other in
                rewordings.pairs(of: from, in: other).map { RewordedRows($0, of: from, in: other) }
            }
        let overlaps = betweenSplits + overlapsWithReference(rewordings, data)
        guard !overlaps.isEmpty else { return rewordings.outcomeForTooFew(of: Self.gapSubject) }
        let found = overlaps.filter { !$0.pairs.isEmpty }.sorted { share($0, data) > share($1, data) }
        let examples = found.flatMap { overlap in overlap.pairs.map { (overlap, $0) } }
        let table = table(data)
        let rows = data.input.tables.reduce(0) { $0 + $1.rowCount }
        let isIncomplete = Double(rewordings.rowsCutOff) > data[Self.warnShare] * Double(rows)
        let findings = found.map { finding(for: $0, rewordings, data) }
        let cutOff = [rewordings.cutOffStatement].compactMap(\.self)
        let omissions = cutOff.map {
            data.finding(
                Verdict(warns: isIncomplete), rows: rewordings.rowsCutOff, kind: "cut_off", statement: $0,
                advice: Message(
                    "Paraphrases of the texts that were cut off cannot be found. Use a model that reads longer "
                        + "texts, or name the part that differs with \(option: .text)."))
        }
        return .measured(
            Measurement(
                findings: findings + omissions,
                overview: found.isEmpty ? "no paraphrases were found" : findings.map(\.statement).joined(by: "; ").text,
                caveats: rewordings.caveats(of: overlaps) + (isIncomplete ? [] : cutOff),
                values: [
                    "pairs": table.values(overlaps), "vectors": ReportValue(data.settings.embeddings?.source),
                    "is_approximate": .bool(rewordings.isApproximate(overlaps)),
                ],
                examples: examples.prefix(data.settings.exampleLimit).map {
                    rewordings.example($1, of: $0.split, in: $0.other)
                },
                figures: [table.figure("Paraphrases between splits", overlaps)],
                extent: data.splitPairs.map { pair in found.first { ($0.split, $0.other) == pair }?.rows.count ?? 0 },
                possibleCauses: found.allSatisfy { $0.other < data.splits.count } ? ["leakage.neighbours"] : [],
                // The repair command names no model, and one that it lacks finds other pairs.
                isRepairable: !isIncomplete && data.settings.embeddings == nil && !data.roles.textIsAnswer
                    && found.allSatisfy { $0.other < data.splits.count },
                rows: { flaggedRows(found, data) },
                gaps: rewordings.gaps(of: Self.gapSubject, in: data.input.tables.indices)))
    }

    /// Leaves out the rows that `leakage.reference` reports.
    private func overlapsWithReference(_ rewordings: Rewordings, _ data: MeasuredData) -> [RewordedRows] {
        guard data.input.reference != nil else { return [] }
        let reference = data.splits.count
        lazy var items = try? BenchmarkItems(PartitionedData(PartitionedDataset(data.input), settings: data.settings))
        return data.splits.indices.compactMap { split in
            guard let pairs = rewordings.pairs(of: split, in: reference) else { return nil }
            let matches = pairs.isEmpty || data.textColumns.isEmpty ? nil : items?.matches(in: split, of: data)
            let verbatim = Set(matches?.filter(\.isWhole).map(\.row) ?? [])
            return RewordedRows(pairs.filter { !verbatim.contains($0.rows[0]) }, of: split, in: reference)
        }
    }

    /// One or two pairs turn up by chance in any small split, but not in a benchmark.
    private func isNotable(_ overlap: RewordedRows, _ data: MeasuredData) -> Bool {
        let isHandful = overlap.pairs.count < 3 && overlap.other < data.splits.count
        return share(overlap, data) >= data[Self.warnShare] * (isHandful ? 10 : 1)
    }

    /// The larger of the two tables' shares.
    private func share(_ overlap: RewordedRows, _ data: MeasuredData) -> Double {
        max(
            Double(overlap.rows.count) / Double(data.splits[overlap.split].rowCount),
            Double(overlap.twins.count) / Double(data.input[table: overlap.other].rowCount))
    }

    private func flaggedRows(_ overlaps: [RewordedRows], _ data: MeasuredData) -> [FlaggedRow] {
        let names = data.input.tables.map(\.name)
        return overlaps.enumerated().flatMap { scope, overlap in
            let twins = overlap.other < data.splits.count ? overlap.twins : []
            return overlap.flagged(overlap.rows, in: overlap.split, like: names[overlap.other], scope: scope)
                + overlap.flagged(twins, in: overlap.other, like: names[overlap.split], scope: scope, areSurplus: false)
        }
    }

    private func finding(for overlap: RewordedRows, _ rewordings: Rewordings, _ data: MeasuredData) -> Finding {
        let (split, rows) = (data.splits[overlap.split], overlap.rows.count)
        let other =
            overlap.other < data.splits.count
            ? Message(verbatim: data.splits[overlap.other].name) : Message("the reference")
        let pairs = overlap.pairs.prefix(min(Finding.maxQuotedRows, data.settings.exampleLimit))
        return data.finding(
            Verdict(warns: isNotable(overlap, data)), rows: rows, from: overlap.split, other: overlap.other,
            statement: Message(
                "\(count: rows) of \(count: split.rowCount) \(split.name) rows \(rows == 1 ? "seems" : "seem") to "
                    + "have a paraphrase in \(other)"),
            advice: Message(
                "Read the pairs. If they say the same, a model that has learned one knows the other: drop one "
                    + "of each pair, or keep both in one split.")
        ).with(examples: pairs.map { rewordings.example($0, of: overlap.split, in: overlap.other) })
    }

    private func table(_ data: MeasuredData) -> FindingTable<RewordedRows> {
        [
            .text("from", heading: "Split") { data.splits[$0.split].name },
            .text("in", heading: "Paraphrased in") { data.input[table: $0.other].name },
            .count("rows", heading: "Rows") { $0.rows.count },
            .count("twin_rows", heading: "Rows there") { $0.twins.count },
            .proportion("rows_interval", heading: "Share") { ($0.rows.count, of: data.splits[$0.split].rowCount) },
        ]
    }
}
