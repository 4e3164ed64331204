internal import DatasetReader
internal import PictureAnalysis
internal import QuorumCore

/// `stats.pictures`: finds missing, unreadable and blank pictures, and counts those that are not decoded.
struct PictureStatistics: InMemoryCheck {
    private typealias Affected = (problem: PictureProblem, uses: [SplitPictures.Use])

    let id = "stats.pictures"
    let title = "Image quality"
    let approach = CheckApproach.search
    let problemTitle = "Faulty images"
    let needs: [MissingInput] = [.pictures]
    /// Only a version has a gate that leaves out advisory checks, and its images cannot all be missing.
    let traits: Set<CheckTrait> = [.advisory]
    let advice = "Replace the missing, unreadable and blank images, or drop their rows."

    private static let subject = "faulty images"

    func measure(_ data: MeasuredData) -> CheckOutcome {
        let absent = splitsWithoutPictures(data).map { split in
            data.finding(
                .fail, .whole, in: [split], kind: "all_absent",
                statement: Message("no image of \(data.splits[split].name) exists"),
                advice: Message("Get the images, or correct their paths, which start at the folder of the table.")
            ).namingFile(in: [.object(data.example(split: split, row: 0))], limit: data.settings.exampleLimit)
        }
        let outcome = decodedPictures(data, adding: absent)
        if case .measured = outcome { return outcome }
        return absent.isEmpty ? outcome : .measured(Measurement(findings: absent, overview: "", values: .object([])))
    }

    /// The splits that name image files of which none exists. Addresses are never fetched, so they do not count.
    private func splitsWithoutPictures(_ data: MeasuredData) -> [Int] {
        data.splits.indices.filter { index in
            data.outline.pictureParts.contains { part in
                guard part.splitsWithoutContent.contains(index),
                    let column = PictureColumn(part, of: data.splits[index])
                else { return false }
                let first = (0..<data.splits[index].rowCount).lazy.flatMap(column.sources).first
                return if case .file(let path) = first { MediaPath.isPicture(path) } else { false }
            }
        }
    }

    private func decodedPictures(_ data: MeasuredData, adding others: [Finding]) -> CheckOutcome {
        guard let pictures = data.pictures else {
            return data.outcomeWithoutPictures(data.reasonForNoSimilarPictures, subject: Self.subject)
        }
        let opened = pictures.uses.joined().filter { !pictures.isBeyondLimit($0) }
        let byProblem = Dictionary(grouping: opened, by: pictures.problem)
        let found: [Affected] = PictureProblem.allCases.compactMap { kind in byProblem[kind].map { (kind, $0) } }
        let faults = found.filter(\.problem.isFault)
        let total = opened.count
        let caveats =
            found.filter { !$0.problem.isFault }.map { statement($0, of: total) }
            + [pictures.beyondLimit].compactMap(\.self)
        guard byProblem[nil] != nil || !faults.isEmpty else {
            let reason = caveats.isEmpty ? "no row has an image" : caveats.joined(by: "; ").text
            return data.outcomeWithoutPictures(reason, subject: Self.subject)
        }
        let findings = faults.map { fault in
            let examples = fault.uses.lazy.map { example($0, fault.problem, pictures, data) }
            return data.finding(
                .warn, .init(rows: fault.uses.count, of: total), kind: fault.problem.rawValue,
                statement: statement(fault, of: total)
            ).namingFile(in: examples, limit: data.settings.exampleLimit)
        }
        // Each kind of problem is shown before any is shown twice.
        let shown = found.flatMap { kind in kind.uses.enumerated().map { (rank: $0, use: $1, problem: kind.problem) } }
            .sorted { $0.rank < $1.rank }.prefix(data.settings.exampleLimit)
        return .measured(
            Measurement(
                findings: others + findings,
                overview: "of \(Wording.count(total, "image")), none is unreadable or blank",
                caveats: caveats,
                values: ["pictures": .integer(total), "problems": table.values(found)],
                examples: shown.map { example($0.use, $0.problem, pictures, data) },
                rows: {
                    faults.flatMap { problem, uses in
                        uses.map {
                            let reason = FlaggedRow.Reason(problem.rawValue, column: pictures.column(of: $0).name)
                            return FlaggedRow(split: $0.split, row: $0.row, reason: reason)
                        }
                    }
                },
                gaps: pictures.gaps(subject: Self.subject)))
    }

    private func example(
        _ use: SplitPictures.Use, _ problem: PictureProblem, _ pictures: SplitPictures, _ data: MeasuredData
    ) -> ReportValue {
        ReportValue(
            data.splits[use.split].qualifiedLocation(of: use.row),
            adding: [
                "text": .text(Excerpt.of(pictures.name(of: use))), "problem": .text(problem.rawValue),
                "path": ReportValue(pictures.path(of: use)),
            ])
    }

    private func statement(_ affected: Affected, of total: Int) -> Message {
        let count = affected.uses.count
        switch affected.problem {
        case .absent:
            return "of \(count: total) image\(plural: total), \(count: count) \(count == 1 ? "is" : "are") not found"
        case .unreadable:
            return "of \(count: total) image\(plural: total), \(count: count) \(count == 1 ? "is" : "are") unreadable"
        case .blank:
            return "of \(count: total) image\(plural: total), \(count: count) \(count == 1 ? "is" : "are") blank"
        case .unsupported:
            return "\(count: count) image\(plural: count) \(count == 1 ? "is" : "are") in a format that is not decoded"
        case .elsewhere:
            return "\(count: count) image\(plural: count) \(count == 1 ? "is" : "are") known only by name or URL"
        case .tooLarge:
            return "\(count: count) image\(plural: count) \(count == 1 ? "is" : "are") larger than "
                + "\(count: PictureProblem.maxPixels / 1_000_000) megapixels or "
                + "\(count: PictureProblem.maxBytes / 1_000_000) MB"
        }
    }

    private var table: FindingTable<Affected> {
        [
            .text("problem", heading: "Problem") { $0.problem.rawValue },
            .count("pictures", heading: "Images") { $0.uses.count },
        ]
    }
}
