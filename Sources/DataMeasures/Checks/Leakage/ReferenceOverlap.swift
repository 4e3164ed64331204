internal import DatasetReader
internal import MapReduce
internal import QuorumCore

/// `leakage.reference`: finds the items of benchmarks inside the inputs and targets of examples.
///
/// An item is any longer text of the reference, so the benchmarks may have any columns. `ItemIndex` says when a row
/// holds one.
struct ReferenceOverlap: Check {
    let id = "leakage.reference"
    let title = "Benchmark contamination"
    let approach = CheckApproach.search
    let needs: [MissingInput] = [.reference]
    let traits: Set<CheckTrait> = []
    let advice = "Remove these examples from training."
    var thresholds: [Threshold] { [BenchmarkItems.maxBytes.threshold] }

    private struct Hit: Comparable, Codable {
        let row: RowAddress
        let item: UInt64
        let share: Double

        static func < (a: Hit, b: Hit) -> Bool { (b.share, a.row) < (a.share, b.row) }
    }

    /// What one split has of the reference.
    private struct Count: Mergeable {
        var rows = 0
        /// The further rows that have only a passage of an item.
        var passageRows = 0
        var items: Set<UInt64> = []
        var best: Smallest<Hit>

        mutating func merge(_ other: Count) {
            rows += other.rows
            passageRows += other.passageRows
            items.merge(other.items)
            best.merge(other.best)
        }
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        try searchTexts(data).adding(data.gapInMediaOfReference)
    }

    private func searchTexts(_ data: PartitionedData) throws -> CheckOutcome {
        let reference = data.outline.reference!
        guard !data.textColumns.isEmpty else { return data.outcomeWithoutTexts }
        let gap = try BenchmarkItems.gap(in: data)
        let items = try BenchmarkItems(data, omittingLastRows: gap?.rows?.count ?? 0)
        guard !items.places.isEmpty || gap != nil else {
            return unchecked(
                Message("the reference has no distinctive text of \(count: ReferenceItems.minWords) or more words"),
                data)
        }
        let matches = data.parts.map { part in part.splits.indices.map { items.matches(in: $0, of: part) } }
        let counts = try data.parts.zip(matches).reduce("\(id).counts") {
            [limit = data.settings.exampleLimit] part, all in
            all.enumerated().map { split, matches -> Count in
                let hits = matches.map { Hit(row: part.address(split, row: $0.row), item: $0.item, share: $0.share) }
                let whole = matches.filter(\.isWhole)
                return Count(
                    rows: whole.count, passageRows: matches.count - whole.count, items: Set(whole.map(\.item)),
                    best: Smallest(hits, limit: limit))
            }
        }.get()
        let found = counts.indices.filter { counts[$0].rows + counts[$0].passageRows > 0 }
            .sorted { data.keepsSharedRows($0, over: $1) }
        let hits = found.flatMap { counts[$0].best.sorted }
        let pairs = hits.map { hit in
            let place = items.places[hit.item]!
            return RowPair(
                row: hit.row, twin: RowAddress(table: data.splits.count, ordinal: place.ordinal),
                texts: (data.trainedColumns, [reference.columnNames[place.column]]))
        }
        let examples = zip(hits, try data.describe("\(id).examples", pairs: pairs)).map { hit, members in
            (split: hit.row.table, value: ReportValue(members, adding: ["share": .number(hit.share)]))
        }
        var findings = found.map { split in
            data.finding(
                Verdict(fails: split == data.trainingSplit && counts[split].rows > 0, warns: true),
                rows: counts[split].rows + counts[split].passageRows, in: [split, data.splits.count],
                statement: statement(counts[split], data.splits[split], items, reference),
                advice: Message("A model that trains on these rows has seen the benchmark. Drop them.")
            ).with(examples: examples.filter { $0.split == split }.prefix(Finding.maxQuotedRows).map(\.value))
        }
        var omissions: [Message] = []
        if gap != nil, data.referenceIsBaseline {
            omissions.append(BenchmarkItems.reasonForTooLarge(data))
        } else if gap != nil {
            // As in `unchecked`, a benchmark that was searched for only in part must not pass.
            findings.append(
                Finding(
                    verdict: .fail, kind: "too_large", size: .whole,
                    statement: Message("the search is incomplete: \(BenchmarkItems.reasonForTooLarge(data))"),
                    advice: Message("Search for the whole reference.")))
        }
        let (textless, templated) = (
            reference.rowCount - items.rowCount - (gap?.rows?.count ?? 0), items.templatedCount
        )
        if textless > 0 {
            omissions.append(
                Message("\(count: textless) row\(plural: textless) of the reference had no text to look for"))
        }
        if templated > 0 {
            omissions.append(
                Message("\(count: templated) item\(plural: templated) of a template can be found only as whole cells"))
        }
        let table = table(counts, data)
        return .measured(
            Measurement(
                findings: findings, overview: "no row holds an item of the reference",
                caveats: omissions.isEmpty ? [] : [Message("incomplete: \(omissions.joined(by: "; "))")],
                values: ["items": .integer(items.places.count), "splits": table.values(counts.indices)],
                examples: examples.prefix(data.settings.exampleLimit).map(\.value),
                figures: [table.figure("Rows with items of the reference", counts.indices)],
                // Cleaning drops the whole items from training, and leaves the other splits as they are.
                isRepairable: counts[data.trainingSplit].rows > 0 && gap == nil,
                rows: try matches.whole.map { all in { flaggedRows(all) } },
                gaps: gap.map { [$0] } ?? []))
    }

    /// A reference with the data's columns is still compared by other checks. Any other was given in vain.
    private func unchecked(_ reason: Message, _ data: PartitionedData) -> CheckOutcome {
        guard !data.referenceIsBaseline else { return .skipped(reason.text) }
        let finding = Finding(
            verdict: .fail, size: .whole, statement: Message("nothing was searched for: \(reason)"),
            advice: Message("Pass another reference, or none."))
        return .measured(Measurement(findings: [finding], overview: finding.statement.text, values: [:]))
    }

    private func flaggedRows(_ matches: [[BenchmarkItems.Match]]) -> [FlaggedRow] {
        let item = FlaggedRow.Reason("item", otherSplit: "reference")
        let passage = FlaggedRow.Reason("passage", otherSplit: "reference")
        return matches.enumerated().flatMap { split, matches in
            matches.map {
                FlaggedRow(
                    split: split, row: $0.row, reason: $0.isWhole ? item : passage, isSurplus: $0.isWhole,
                    score: $0.share)
            }
        }
    }

    private func statement(
        _ count: Count, _ split: DatasetOutline.Split, _ items: BenchmarkItems, _ reference: DatasetOutline.Split
    ) -> Message {
        guard count.rows > 0 else {
            return "\(count: count.passageRows) of \(count: split.rowCount) \(split.name) rows "
                + "\(count.passageRows == 1 ? "shares" : "share") a passage with the reference"
        }
        // The files of the reference follow one another.
        let ends = reference.files.reduce(into: [Int]()) { $0.append(($0.last ?? 0) + $1.rows) }
        let files = Set(count.items.compactMap { item in ends.firstIndex { $0 > items.places[item]!.ordinal } })
        let paths = files.sorted().map { Message("\(reference.files[$0].path, as: .subject)") }
        let source = ends.count > 1 ? paths.joined(by: ", ") : Message("the reference")
        let whole = Message(
            "\(count: count.rows) of \(count: split.rowCount) \(split.name) rows \(count.rows == 1 ? "holds" : "hold") "
                + "an item of \(source)")
        return count.passageRows > 0 ? "\(whole), and \(count: count.passageRows) more a passage of one" : whole
    }

    private func table(_ counts: [Count], _ data: PartitionedData) -> FindingTable<Int> {
        [
            .text("split", heading: "Split") { data.splits[$0].name },
            .count("rows", heading: "Rows with an item") { counts[$0].rows },
            .proportion("rows_interval", heading: "Share") { (counts[$0].rows, of: data.splits[$0].rowCount) },
            .count("items", heading: "Items") { counts[$0].items.count },
            .count("passage_rows", heading: "Rows with a passage") { counts[$0].passageRows },
        ]
    }
}
