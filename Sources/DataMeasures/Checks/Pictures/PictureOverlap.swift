internal import DatasetReader
internal import QuorumCore

/// `leakage.pictures`: finds pictures that another split has resized, recompressed, mirrored, turned or slightly cropped.
struct PictureOverlap: InMemoryCheck {
    private typealias Overlap = (from: Dataset.Split, other: Dataset.Split, pairs: [SimilarPictures.Pair])

    let id = "leakage.pictures"
    let title = "Similar images across splits"
    let approach = CheckApproach.search
    let needs: [MissingInput] = [.pictures, .splits]
    let traits: Set<CheckTrait> = [.findsCopies, .repairedByJoining]
    let likeness: Likeness? = .alteredImage
    let advice =
        "Look at the pairs. Drop one of each, or keep all versions of an image in one split. Augment images only "
        + "after splitting."

    static let warnShare = Threshold(
        "leakage.pictures.look_alikes_warn", 0.01,
        "share of a split's rows at which copies among look-alikes, such as digits or charts, warn; a few of those "
            + "coincide, while any other copy warns", within: 0...1)
    static let failShare = Threshold(
        "leakage.pictures.rows_fail", 0.01,
        "share of a split's rows with an altered copy above which the check fails; look-alikes count a tenth",
        within: 0...1)
    var thresholds: [Threshold] {
        [Self.warnShare, Self.failShare, SplitPictures.pixelLimit.threshold, SimilarPictures.comparisonLimit.threshold]
    }

    func measure(_ data: MeasuredData) -> CheckOutcome {
        guard let similar = data.similarPictures else {
            return data.outcomeWithoutPictures(data.reasonForNoSimilarPictures, subject: SimilarPictures.subject)
        }
        let overlaps: [Overlap] = data.splitPairs.filter { data.keepsSharedRows($0.other, over: $0.from) }
            .map { (data.splits[$0.from], data.splits[$0.other], similar.pairs(of: $0.from, in: $0.other)) }
        let found = overlaps.filter { !$0.pairs.isEmpty }
        let findings = found.map { from, other, pairs in
            let share = Double(pairs.count) / Double(min(from.rowCount, other.rowCount))
            let weight = pairs.reduce(0.0) { $0 + (similar.mayBeChance($1) ? 0.1 : 1) }
            return Finding(
                verdict: Verdict(
                    fails: weight > data[Self.failShare] * Double(from.rowCount),
                    warns: share >= data[Self.warnShare] || !pairs.allSatisfy(similar.mayBeChance)),
                splits: [from.name, other.name], size: .init(rows: pairs.count, of: from.rowCount),
                statement: statement((from, other, pairs))
            ).namingFile(in: pairs.lazy.map { similar.example($0, in: data) }, limit: data.settings.exampleLimit)
        }
        let shown = found.flatMap(\.pairs).prefix(data.settings.exampleLimit)
        return .measured(
            Measurement(
                findings: findings,
                overview: found.isEmpty ? "no altered copies of images were found" : findings.summary,
                caveats: similar.caveats,
                values: ["pairs": table.values(overlaps), "look_alikes": .integer(similar.lookAlikeCount)],
                examples: shown.map { similar.example($0, in: data) },
                previews: similar.previews(shown), figures: [table.figure("Similar images between splits", overlaps)],
                isRepairable: true,
                rows: { found.enumerated().flatMap { similar.flagged($1.pairs, scope: $0, in: data) } },
                gaps: similar.gaps))
    }

    private func statement(_ overlap: Overlap) -> Message {
        "\(count: overlap.pairs.count) of \(count: overlap.from.rowCount) \(overlap.from.name) rows "
            + "\(overlap.pairs.count == 1 ? "has" : "have") an altered copy of an image in \(overlap.other.name)"
    }

    private var table: FindingTable<Overlap> {
        [
            .text("from", heading: "Split") { $0.from.name },
            .text("in", heading: "Also in") { $0.other.name },
            .count("rows", heading: "Rows") { $0.pairs.count },
            .proportion("rows_interval", heading: "Share") { ($0.pairs.count, of: $0.from.rowCount) },
        ]
    }
}
