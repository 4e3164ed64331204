internal import DatasetReader
internal import PictureAnalysis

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
        let outcome = decodedPictures(data)
        let empty = splitsWithoutPictures(data)
        guard !empty.isEmpty else { return outcome }
        var measurement = Measurement(verdict: .fail, summary: "", values: .object([]))
        if case .measured(let decoded) = outcome { measurement = decoded }
        let problem = "no image of \(empty.map { data.splits[$0].name }.joined(separator: " or ")) exists"
        measurement.verdict = .fail
        measurement.summary = problem + (measurement.summary.isEmpty ? "" : "; " + measurement.summary)
        measurement.advice = "Get the images, or correct their paths, which start at the folder of the table."
        measurement.findings += empty.map { data.finding(.fail, .whole, in: [$0], kind: "all_absent") }
        return .measured(measurement)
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

    private func decodedPictures(_ data: MeasuredData) -> CheckOutcome {
        guard let pictures = data.pictures else {
            return data.outcomeWithoutPictures(data.reasonForNoSimilarPictures, subject: Self.subject)
        }
        let opened = pictures.uses.joined().filter { !pictures.isBeyondLimit($0) }
        let byProblem = Dictionary(grouping: opened, by: pictures.problem)
        let found: [Affected] = PictureProblem.allCases.compactMap { kind in byProblem[kind].map { (kind, $0) } }
        let faults = found.filter(\.problem.isFault)
        let total = opened.count
        let summary = summary(found, of: total) + pictures.beyondLimit
        guard byProblem[nil] != nil || !faults.isEmpty else {
            return data.outcomeWithoutPictures(summary, subject: Self.subject)
        }
        // Each kind of problem is shown before any is shown twice.
        let shown = found.flatMap { kind in kind.uses.enumerated().map { (rank: $0, use: $1, problem: kind.problem) } }
            .sorted { $0.rank < $1.rank }.prefix(data.settings.exampleLimit)
        return .measured(
            Measurement(
                verdict: faults.isEmpty ? .pass : .warn, summary: summary,
                values: ["pictures": .integer(total), "problems": table.values(found)],
                examples: shown.map { _, use, problem in
                    .object(
                        data.splits[use.split].qualifiedLocation(of: use.row) + [
                            .init(name: "text", value: .text(Excerpt.of(pictures.name(of: use)))),
                            .init(name: "problem", value: .text(problem.rawValue)),
                        ])
                },
                rows: {
                    faults.flatMap { problem, uses in
                        uses.map {
                            let reason = FlaggedRow.Reason(problem.rawValue, column: pictures.column(of: $0).name)
                            return FlaggedRow(split: $0.split, row: $0.row, reason: reason)
                        }
                    }
                },
                findings: faults.map {
                    data.finding(.warn, .init(rows: $0.uses.count, of: total), kind: $0.problem.rawValue)
                }, gaps: pictures.gaps(subject: Self.subject)))
    }

    private func summary(_ found: [Affected], of total: Int) -> String {
        let counts = found.map { "\(Wording.count($1.count)) \($1.count == 1 ? "is" : "are") \($0.phrase)" }
        return "of \(Wording.count(total, "image")), "
            + (found.isEmpty ? "none is unreadable or blank" : counts.joined(separator: ", "))
    }

    private var table: FindingTable<Affected> {
        [
            .text("problem", heading: "Problem") { $0.problem.rawValue },
            .count("pictures", heading: "Images") { $0.uses.count },
        ]
    }
}
