internal import DatasetReader
internal import MapReduce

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
        guard !data.textColumns.isEmpty else { return .skipped(data.reasonForNoTexts) }
        let gap = try BenchmarkItems.gap(in: data)
        let items = try BenchmarkItems(data, omittingLastRows: gap?.rows?.count ?? 0)
        guard !items.places.isEmpty || gap != nil else {
            return unchecked("the reference has no distinctive text of \(ReferenceItems.minWords) or more words", data)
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
        let hits = Array(found.flatMap { counts[$0].best.sorted }.prefix(data.settings.exampleLimit))
        let pairs = hits.map { hit in
            let place = items.places[hit.item]!
            return RowPair(
                row: hit.row, twin: RowAddress(table: data.splits.count, ordinal: place.ordinal),
                texts: (data.trainedColumns, [reference.columnNames[place.column]]))
        }
        let textless = reference.rowCount - items.rowCount - (gap?.rows?.count ?? 0)
        let caveats = [
            gap == nil ? nil : BenchmarkItems.reasonForTooLarge(data),
            textless > 0 ? "\(Wording.count(textless, "row")) of the reference had no text to look for" : nil,
            items.templatedCount > 0
                ? "\(Wording.count(items.templatedCount, "item")) of a template can be found only as whole cells" : nil,
        ].compactMap(\.self)
        // As in `unchecked`, a benchmark that was searched for only in part must not pass.
        let isUnchecked = gap != nil && !data.referenceIsBaseline
        let table = table(counts, data)
        let findings =
            found.map {
                let verdict = Verdict(fails: $0 == data.trainingSplit && counts[$0].rows > 0, warns: true)
                return data.finding(
                    verdict, rows: counts[$0].rows + counts[$0].passageRows, in: [$0, data.splits.count])
            } + (isUnchecked ? [Finding(verdict: .fail, kind: "too_large", size: .whole)] : [])
        return .measured(
            Measurement(
                verdict: counts[data.trainingSplit].rows > 0 || isUnchecked ? .fail : found.isEmpty ? .pass : .warn,
                summary: (found.isEmpty
                    ? "no row holds an item of the reference"
                    : found.map { summary(counts[$0], data.splits[$0], items, reference) }.joined(separator: "; "))
                    + (caveats.isEmpty ? "" : "; incomplete: " + caveats.joined(separator: "; ")),
                advice: found.isEmpty
                    ? "Search for the whole reference."
                    : "A model that trains on these rows has seen the benchmark. Drop them.",
                values: ["items": .integer(items.places.count), "splits": table.values(counts.indices)],
                examples: zip(hits, try data.describe("\(id).examples", pairs: pairs)).map { hit, members in
                    ReportValue(members, adding: ["share": .number(hit.share)])
                },
                figures: [table.figure("Rows with items of the reference", counts.indices)],
                // Cleaning drops the whole items from training, and leaves the other splits as they are.
                isRepairable: counts[data.trainingSplit].rows > 0 && gap == nil,
                rows: try matches.whole.map { all in { flaggedRows(all) } },
                findings: findings, gaps: gap.map { [$0] } ?? []))
    }

    /// A reference with the data's columns is still compared by other checks. Any other was given in vain.
    private func unchecked(_ reason: String, _ data: PartitionedData) -> CheckOutcome {
        guard !data.referenceIsBaseline else { return .skipped(reason) }
        return .measured(
            Measurement(
                verdict: .fail, summary: "nothing was searched for: " + reason,
                advice: "Pass another reference, or none.", values: [:]))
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

    private func summary(
        _ count: Count, _ split: DatasetOutline.Split, _ items: BenchmarkItems, _ reference: DatasetOutline.Split
    ) -> String {
        let start =
            "\(Wording.count(count.rows > 0 ? count.rows : count.passageRows)) of \(Wording.count(split.rowCount)) \(split.name) rows"
        guard count.rows > 0 else {
            return "\(start) \(count.passageRows == 1 ? "shares" : "share") a passage with the reference"
        }
        // The files of the reference follow one another.
        let ends = reference.files.reduce(into: [Int]()) { $0.append(($0.last ?? 0) + $1.rows) }
        let files = Set(count.items.compactMap { item in ends.firstIndex { $0 > items.places[item]!.ordinal } })
        let source =
            ends.count > 1 ? files.sorted().map { reference.files[$0].path }.joined(separator: ", ") : "the reference"
        return "\(start) \(count.rows == 1 ? "holds" : "hold") an item of \(source)"
            + (count.passageRows > 0 ? ", and \(Wording.count(count.passageRows)) more a passage of one" : "")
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
