internal import DatasetReader
internal import MapReduce
internal import QuorumCore

/// `duplicates.identifiers`: finds identifiers that several rows of one split have, as after a join that fanned out.
struct RepeatedIdentifiers: Check {
    let id = "duplicates.identifiers"
    let title = "Repeated identifiers"
    let approach = CheckApproach.search
    let traits: Set<CheckTrait> = [.advisory]
    let advice =
        "Keep one row for each identifier. If it names a person or thing with several rows, use it as the group."

    private struct Repeats: Mergeable {
        /// The rows beyond the first with each value.
        var surplus: Int
        var top: Smallest<FrequentValue>

        mutating func merge(_ other: Repeats) {
            surplus += other.surplus
            top.merge(other.top)
        }
    }

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        guard let column = data.roles.id?.column, data.hasColumn(column) else { return .missingInput(.identifiers) }
        if let reason = try data.reasonRowsAreVotes() { return .skipped(reason) }
        let limit = data.settings.exampleLimit
        let repeats = try data.valueCounts(column).reduce(id) { values in
            values.counts.map { counts in
                Repeats(
                    surplus: counts.reduce(0) { $0 + max(0, $1 - 1) },
                    top: values.top(counts.map { $0 > 1 ? $0 : 0 }, limit: limit))
            }
        }.get()
        let found = data.splits.indices.filter { repeats[$0].surplus > 0 }
        let table: FindingTable<Int> = [
            .text("split") { data.splits[$0].name }, .count("rows") { repeats[$0].surplus },
            .proportion("rows_interval") { (repeats[$0].surplus, of: data.splits[$0].rowCount) },
        ]
        func examples(in split: Int) -> [ReportValue] {
            repeats[split].top.sorted.map {
                [
                    "split": .text(data.splits[split].name), "column": .text(column),
                    "value": .text(Excerpt.of($0.value)), "rows": .integer($0.rows),
                ]
            }
        }
        let findings = found.map { split in
            let surplus = repeats[split].surplus
            let rows = Message(
                "the '\(column)' of an earlier row recurs in \(count: surplus) row\(plural: surplus) of "
                    + "\(data.splits[split].name)")
            return data.finding(
                .warn, rows: surplus, in: [split], column: column,
                statement: rows.naming(firstOf: repeats[split].top.sorted),
                advice: Message(
                    "Look for a join that gave one record several rows, or for two versions of a record. If "
                        + "'\(column)' names a person or thing with several rows, pass it as \(option: .group).")
            ).with(examples: Array(examples(in: split).prefix(Finding.maxQuotedRows)))
        }
        return .measured(
            Measurement(
                findings: findings, overview: "no split has a value of '\(column)' twice",
                values: ["column": .text(column), "splits": table.values(data.splits.indices)],
                examples: Array(found.flatMap(examples).prefix(limit)), extent: repeats.map(\.surplus),
                possibleCauses: ["duplicates.exact"], rows: try data.flaggedRows { flaggedRows(column, $0) }))
    }

    private func flaggedRows(_ column: String, _ data: MeasuredData) -> [FlaggedRow] {
        let values = data.valueCodes(column)
        let reason = FlaggedRow.Reason("repeated", column: column)
        return data.splits.indices.flatMap { split in
            let codes = values.codes[split]
            let counts = values.counts(table: split)
            return codes.indices.filter { codes[$0] >= 0 && counts[Int(codes[$0])] > 1 }
                .map { FlaggedRow(split: split, row: $0, reason: reason, group: .init(codes[$0], scope: split)) }
        }.keepingFirstOfEachGroup()
    }
}
