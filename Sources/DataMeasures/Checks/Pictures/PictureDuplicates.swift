internal import DatasetReader
internal import QuorumCore

/// `duplicates.pictures`: finds altered copies of pictures within a split, by the same matching as `leakage.pictures`.
struct PictureDuplicates: InMemoryCheck {
    private typealias Copies = (split: Dataset.Split, pairs: [SimilarPictures.Pair])

    let id = "duplicates.pictures"
    let title = "Similar images"
    let approach = CheckApproach.search
    let needs: [MissingInput] = [.pictures]
    let traits: Set<CheckTrait> = [.advisory, .findsDuplicates]
    let likeness: Likeness? = .alteredImage
    let advice =
        "Look at the pairs. Keep one of each, unless the variants are intended; then keep them together whenever "
        + "you split the data."

    static let warnSurplus = Threshold(
        "duplicates.pictures.surplus_warn", 0.01,
        "share of rows with an altered copy of another row's image at which the check warns; most collections have "
            + "a few", within: 0...1)
    var thresholds: [Threshold] { [Self.warnSurplus] }

    func measure(_ data: MeasuredData) -> CheckOutcome {
        guard let similar = data.similarPictures else {
            return data.outcomeWithoutPictures(data.reasonForNoSimilarPictures, subject: SimilarPictures.subject)
        }
        let splits: [Copies] = data.splits.enumerated().map { ($1, similar.pairs(of: $0, in: $0)) }
        let found = splits.filter { !$0.pairs.isEmpty }.sorted { share($0) > share($1) }
        let shown = found.flatMap(\.pairs).prefix(data.settings.exampleLimit)
        let findings = found.map { copies in
            Finding(
                verdict: Verdict(warns: share(copies) >= data[Self.warnSurplus]), splits: [copies.split.name],
                size: .init(rows: copies.pairs.count, of: copies.split.rowCount), statement: statement(copies)
            ).namingFile(in: copies.pairs.lazy.map { similar.example($0, in: data) }, limit: data.settings.exampleLimit)
        }
        return .measured(
            Measurement(
                findings: findings,
                overview: findings.first?.statement.text ?? "no altered copies of images were found within a split",
                caveats: similar.caveats,
                values: ["splits": table.values(splits), "look_alikes": .integer(similar.lookAlikeCount)],
                examples: shown.map { similar.example($0, in: data) },
                previews: similar.previews(shown), figures: [table.figure("Similar images by split", splits)],
                rows: { splits.enumerated().flatMap { similar.flagged($1.pairs, scope: $0, in: data) } },
                gaps: similar.gaps))
    }

    private func share(_ copies: Copies) -> Double { Double(copies.pairs.count) / Double(copies.split.rowCount) }

    private func statement(_ copies: Copies) -> Message {
        "\(count: copies.pairs.count) of \(count: copies.split.rowCount) rows in \(copies.split.name) "
            + "\(copies.pairs.count == 1 ? "has" : "have") an altered copy of another row's image"
    }

    private var table: FindingTable<Copies> {
        [
            .text("split", heading: "Split") { $0.split.name },
            .count("surplus_rows", heading: "Redundant rows") { $0.pairs.count },
            .proportion("surplus_interval", heading: "Share") { ($0.pairs.count, of: $0.split.rowCount) },
        ]
    }
}
