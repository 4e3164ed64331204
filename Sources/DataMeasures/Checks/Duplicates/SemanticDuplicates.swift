internal import DatasetReader
internal import QuorumCore
internal import SemanticSimilarity

/// `duplicates.semantic`: finds rows that the same split has in other words.
struct SemanticDuplicates: InMemoryCheck {
    let id = "duplicates.semantic"
    let title = "Paraphrases"
    let approach = CheckApproach.search
    let needs: [MissingInput] = [.texts]
    let traits: Set<CheckTrait> = [.advisory, .findsDuplicates]
    let likeness: Likeness? = .reworded
    let advice =
        "Read the pairs. Keep one of each, unless the variants are intended; then keep them together whenever you "
        + "split the data."

    static let warnSurplus = Threshold(
        "duplicates.semantic.surplus_warn", 0.02,
        "share of rows that paraphrase another at which the check warns; most collections of texts have a few",
        within: 0...1)
    static let maxBytes = SearchLimit("duplicates.semantic.max_bytes", Rewordings.defaultMaxBytes, "bytes of text")
    var thresholds: [Threshold] { [Self.warnSurplus, Self.maxBytes.threshold] }

    private static let gapSubject = "paraphrases within a split"

    func measure(_ data: MeasuredData) -> CheckOutcome {
        if let outcome = Rewordings.outcomeIfSkipped(data) { return outcome }
        let rewordings = data.rewordings(within: Self.maxBytes)
        let found = data.splits.indices.compactMap { split in
            rewordings.pairs(of: split, in: split).map { RewordedRows($0, of: split, in: split) }
        }
        let ranked = found.sorted { share($0, data) > share($1, data) }
        guard let worst = ranked.first else { return rewordings.outcomeForTooFew(of: Self.gapSubject) }
        let table = table(data)
        func examples(_ rows: RewordedRows, limit: Int) -> [ReportValue] {
            rows.pairs.prefix(min(limit, data.settings.exampleLimit)).map {
                rewordings.example($0, of: rows.split, in: rows.split)
            }
        }
        let findings = ranked.map {
            data.finding(
                Verdict(warns: $0.surplus > 1 && share($0, data) >= data[Self.warnSurplus]), rows: $0.surplus,
                in: [$0.split], statement: statement($0, data)
            ).with(examples: examples($0, limit: Finding.maxQuotedRows))
        }
        return .measured(
            Measurement(
                findings: findings,
                overview: worst.pairs.isEmpty ? "no paraphrases were found within a split" : findings[0].statement.text,
                caveats: rewordings.caveats(of: found) + [rewordings.cutOffStatement].compactMap(\.self),
                values: [
                    "splits": table.values(found), "vectors": ReportValue(data.settings.embeddings?.source),
                    "is_approximate": .bool(rewordings.isApproximate(found)),
                ],
                examples: examples(worst, limit: .max),
                figures: [table.figure("Paraphrases by split", found)],
                rows: { found.flatMap { flaggedRows($0, data) } },
                gaps: rewordings.gaps(of: Self.gapSubject, in: data.splits.indices)))
    }

    private func flaggedRows(_ found: RewordedRows, _ data: MeasuredData) -> [FlaggedRow] {
        // The first row with a text names the class of all rows with that text.
        var classOfRow = [Int32](repeating: -1, count: data.splits[found.split].rowCount)
        for rows in found.pairs.flatMap({ [$0.rows, $0.twins] }) {
            for row in rows { classOfRow[row] = Int32(rows[0]) }
        }
        let pairs = found.pairs.map { (Int32($0.rows[0]), Int32($0.twins[0])) }
        return Representatives(classOfRow: classOfRow, near: pairs, prefersHubs: true)
            .marking(found.flagged(found.rows, in: found.split, like: nil, scope: found.split))
    }

    private func share(_ found: RewordedRows, _ data: MeasuredData) -> Double {
        Double(found.surplus) / Double(data.splits[found.split].rowCount)
    }

    private func statement(_ found: RewordedRows, _ data: MeasuredData) -> Message {
        let (split, rows) = (data.splits[found.split], found.surplus)
        return "\(count: rows) of \(count: split.rowCount) row\(plural: split.rowCount) in \(split.name) "
            + "\(rows == 1 ? "seems" : "seem") to paraphrase another"
    }

    private func table(_ data: MeasuredData) -> FindingTable<RewordedRows> {
        [
            .text("split", heading: "Split") { data.splits[$0.split].name },
            .count("rows", heading: "Rows") { $0.rows.count },
            .count("surplus_rows", heading: "Redundant rows") { $0.surplus },
            .proportion("surplus_interval", heading: "Share") { ($0.surplus, of: data.splits[$0.split].rowCount) },
        ]
    }
}
