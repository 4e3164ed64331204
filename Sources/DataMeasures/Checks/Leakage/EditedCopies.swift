internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import RowAnalysis

/// `leakage.neighbours`: finds splits whose rows have closer twins in training than training's own rows have, as
/// edited copies do. It works on tables and texts alike (`CloseCopies`).
struct EditedCopies: Check {
    let id = "leakage.neighbours"
    let title = "Edited copies across splits"
    let approach = CheckApproach.search
    let needs: [MissingInput] = [.splits]
    let traits: Set<CheckTrait> = [.findsCopies]
    let likeness: Likeness? = .close
    let advice =
        "Compare the pairs. If they are one record exported twice, or one text with small changes, drop the twins "
        + "outside training, or split by what they have in common."

    static let warnZ = Threshold(
        "leakage.neighbours.z_warn", 4, "z-score of a split's excess of close twins at which the check warns")
    static let failZ = Threshold("leakage.neighbours.z_fail", 6, "the same z-score at which the check fails")
    static let minShare = Threshold(
        "leakage.neighbours.rows_warn", 0.01, "share of a split's rows that the excess must reach", within: 0...1)
    var thresholds: [Threshold] { [Self.warnZ, Self.failZ, Self.minShare] }

    private static let minRows = (training: 100, other: 30)
    private static let maxTrainingQueries = 2000

    private typealias Result = (split: Int, copies: CloseCopies)

    /// Whether the result is this check's alarm about a sample, so that it counts and lists only some of the copies.
    static func foundOnlySome(_ result: CheckResult) -> Bool {
        result.id == Self().id && result.verdict > .pass && result.values["is_sample"] == .bool(true)
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        guard data.outline.comparisonNote == nil, !data.outline.hasRecordings, data.outline.pictureParts.isEmpty else {
            return .skipped("the inputs are not only texts and columns")
        }
        if let reason = try data.reasonRowsAreVotes() { return .skipped(reason) }
        return try data.modelSample().result(id, measure).get()
    }

    private func measure(_ sample: ModelSample) -> CheckOutcome {
        let data = sample.data
        let splits = sample.otherSplits.filter { sample.ranges[$0].count >= Self.minRows.other }
        guard let space = space(sample), sample.training.count >= Self.minRows.training, !splits.isEmpty else {
            return .skipped(
                "it takes texts or feature columns, \(Self.minRows.training) training rows and \(Self.minRows.other) others"
            )
        }
        let training = Array(sample.training.prefix(space.maxCandidates(queries: 2 * Self.maxTrainingQueries)))
        func twins(of rows: some Sequence<Int>) -> [CloseCopies.Twin] {
            CloseCopies.twins(of: Array(rows), in: training, space, threads: sample.threads)
        }
        let usual = twins(of: training.prefix(Self.maxTrainingQueries))
        let results: [Result] = splits.map { ($0, CloseCopies(twins(of: sample.ranges[$0]), usual: usual)) }
        let worst = results.max { (verdict($0, sample), $0.copies.z) < (verdict($1, sample), $1.copies.z) }!
        let found = results.filter { verdict($0, sample) > .pass }
        let table = table(sample)
        let findings = results.map { result in
            let size = Finding.Size(rows: Int(excess(result)), of: sample.ranges[result.split].count)
            return data.finding(verdict(result, sample), size, in: [result.split, data.trainingSplit])
        }
        let isSample =
            training.count < sample.available[data.trainingSplit]
            || (found.isEmpty ? results : found).contains { sample.ranges[$0.split].count < sample.available[$0.split] }
        return .measured(
            Measurement(
                verdict: verdict(worst, sample),
                summary: (found.isEmpty
                    ? "no split lies closer to training than its own rows do" : summary(worst, sample))
                    + Wording.sampleSuffix(training.count, of: sample.available[data.trainingSplit], "training row"),
                advice: editedColumn(worst, sample).map {
                    "Most of the pairs differ only in '\($0)'. If they are the same records, measure and clean with "
                        + "\(option: .ignore) for that column: all rows are then compared without it, and the files keep it."
                },
                values: ["pairs": table.values(results), "is_sample": .bool(isSample)],
                examples: found.isEmpty ? [] : examples(worst.copies, sample),
                figures: [table.figure("Rows with a close twin in training", results)],
                extent: data.splitPairs.map { pair in
                    found.first { Set([$0.split, data.trainingSplit]) == [pair.from, pair.other] }.map {
                        Int(excess($0))
                    }
                        ?? 0
                },
                possibleCauses: ["leakage.exact_overlap", "leakage.near_overlap"],
                rows: { flaggedRows(found, sample, isSample: isSample) },
                ties: found.filter { verdict($0, sample) == .fail }.flatMap { ties($0.copies, sample) },
                findings: findings))
    }

    private func ties(_ copies: CloseCopies, _ sample: ModelSample) -> [[RowAddress]] {
        copies.twins.map { [$0.row, $0.twin].map(sample.place).map { sample.data.address($0.split, row: $0.row) } }
    }

    private func space(_ sample: ModelSample) -> RowSpace? {
        guard case .table = sample.space else { return sample.space }
        let columns = comparedColumns(sample)
        return columns.isEmpty ? nil : .table(TablePoints(columns))
    }

    /// Times are left out, since a record that is exported again gets a new one. Groups and codes say whose it is.
    private func comparedColumns(_ sample: ModelSample) -> [SampleColumn] {
        let times = sample.data.timeColumns
        return (sample.features + sample.groups + sample.codes).filter { !times.contains($0.name) }
    }

    /// The column of a table that is the only difference in most of the pairs that chance does not explain.
    private func editedColumn(_ result: Result, _ sample: ModelSample) -> String? {
        guard case .table = sample.space, verdict(result, sample) > .pass else { return nil }
        let columns = comparedColumns(sample)
        let differences = result.copies.twins.map { pair in
            columns.filter { $0.codes[pair.row] != $0.codes[pair.twin] }.map(\.name)
        }
        let needed = result.copies.expected + excess(result) / 2
        return columns.map(\.name).first { name in Double(differences.count { $0 == [name] }) > needed }
    }

    private func excess(_ result: Result) -> Double { Double(result.copies.twins.count) - result.copies.expected }

    private func verdict(_ result: Result, _ sample: ModelSample) -> Verdict {
        let data = sample.data
        guard excess(result) >= data[Self.minShare] * Double(sample.ranges[result.split].count) else { return .pass }
        return result.copies.z >= data[Self.failZ] ? .fail : result.copies.z >= data[Self.warnZ] ? .warn : .pass
    }

    private func summary(_ worst: Result, _ sample: ModelSample) -> String {
        let splits = sample.data.splits
        return "\(Wording.count(worst.copies.twins.count)) of \(Wording.count(sample.ranges[worst.split].count)) "
            + "\(splits[worst.split].name) rows have an unusually close twin in \(splits[sample.data.trainingSplit].name); "
            + "its own rows would explain \(Wording.decimal(worst.copies.expected, 0))"
    }

    private func examples(_ copies: CloseCopies, _ sample: ModelSample) -> [ReportValue] {
        copies.twins.prefix(sample.data.settings.exampleLimit).map { pair in
            let place = sample.place(pair.twin)
            let twin = RowDescription(sample.data, table: place.split, row: place.row)
            return ReportValue(
                sample.example(pair.row),
                adding: [
                    "in": .text(sample.data.splits[place.split].name), "twin_row": twin.location,
                    "twin_text": .text(twin.text), "closeness": .number(pair.closeness),
                ])
        }
    }

    /// No row of a sample is surplus. Dropping them would leave most copies, and hide those from the next run.
    private func flaggedRows(_ found: [Result], _ sample: ModelSample, isSample: Bool) -> [FlaggedRow] {
        let data = sample.data
        let training = sample.data.trainingSplit
        var rows: [FlaggedRow] = found.flatMap { split, copies in
            let twins = Dictionary(
                uniqueKeysWithValues: copies.twins.map { (sample.place($0.row).row, sample.place($0.twin).row) })
            return data.leakedRows(twins.keys.sorted(), from: split, in: training, kind: "close") {
                .init(Int32(twins[$0]!))
            }
                + data.leakedRows(Set(twins.values).sorted(), from: training, in: split, kind: "close") {
                    .init(Int32($0))
                }
        }
        for index in rows.indices where isSample { rows[index].isSurplus = false }
        return rows
    }

    private func table(_ sample: ModelSample) -> FindingTable<Result> {
        let splits = sample.data.splits
        return [
            .text("from", heading: "Split") { splits[$0.split].name },
            .text("in", heading: "Twins in") { _ in splits[sample.data.trainingSplit].name },
            .count("close_rows", heading: "Rows") { $0.copies.twins.count },
            .number("by_chance", heading: "Expected", decimals: 1) { $0.copies.expected },
            .count("of_rows", heading: "Rows compared") { sample.ranges[$0.split].count },
            .number("z", heading: "z", decimals: 1) { $0.copies.z },
        ]
    }
}
