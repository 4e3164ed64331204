internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO

/// `integrity.examples`: finds examples that break the rules of their shape, such as a chat without a reply.
/// `ExampleFault` lists the faults.
struct MalformedExamples: Check {
    let id = "integrity.examples"
    let title = "Malformed examples"
    let approach = CheckApproach.search
    let traits: Set<CheckTrait> = [.repairedByDropping]
    let advice = "Correct or remove them, and check the program that wrote them."

    static let failShare = Threshold(
        "integrity.examples.rows_fail", 0.2,
        "share of a split's rows with one fault above which the check fails; any fewer make it warn", within: 0...1)
    var thresholds: [Threshold] { [Self.failShare] }

    private struct Count: Mergeable {
        var rows: Int
        var first: Smallest<RowAddress>

        mutating func merge(_ other: Count) {
            rows += other.rows
            first.merge(other.first)
        }
    }

    private typealias Entry = (split: Int, fault: ExampleFault, count: Count)

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        guard
            !data.schema.target.isEmpty || data.schema.windows != nil
                || [.unpairedPreference, .multipleChoice].contains(data.schema.shape)
        else {
            return .missingInput(.parts)
        }
        let limit = data.settings.exampleLimit
        let faulty = data.parts.map { part in
            part.splits.map {
                FaultyRows($0.table, schema: part.schema, label: part.labelColumn, threads: part.settings.threads)
            }
        }
        let balance = faulty.reduce("\(id).tags") { $0.reduce(0) { $0 + $1.tagBalance } }
        let own = data.parts.zip(faulty).reduce("\(id).rows") { part, splits in
            splits.enumerated().map { split, faulty in
                faulty.rows.mapValues {
                    Count(rows: $0.count, first: Smallest($0.map { part.address(split, row: $0) }, limit: limit))
                }
            }
        }
        let contradictions = try Contradictions(data)
        let contested = try contradictions?.rows.reduce("\(id).contradictions") { [splits = data.splits.indices] rows in
            splits.map { split in
                let own = rows.filter { $0.table == split }
                return Count(rows: own.count, first: Smallest(own, limit: limit))
            }
        }.get()
        let counts = try own.get()
        let isIOB1 = try balance.get() < 0
        let found = data.splits.indices.flatMap { split in
            ExampleFault.allCases.compactMap { fault -> Entry? in
                guard let count = fault == contradictions?.fault ? contested?[split] : counts[split][fault],
                    count.rows > 0
                else { return nil }
                // A split without any target has prompts only, or withholds its answers.
                let isExpected =
                    fault == .noTarget && count.rows == data.splits[split].rowCount || fault == .tagSequence && isIOB1
                return isExpected ? nil : (split, fault, count)
            }
        }
        let findings = found.map { split, fault, count in
            let isLarge =
                !fault.onlyWarns && Double(count.rows) > data[Self.failShare] * Double(data.splits[split].rowCount)
            return data.finding(
                Verdict(fails: isLarge, warns: true), rows: count.rows, in: [split], kind: fault.rawValue,
                statement:
                    "\(count: count.rows) row\(plural: count.rows) of \(data.splits[split].name) \(fault.phrase)",
                advice:
                    "Correct or drop these rows; \(option: .rows) lists them all. A model learns nothing from them, "
                    + "or the wrong thing, and a trainer may refuse them.")
        }
        let shown = found.flatMap { entry in
            entry.count.first.sorted.prefix(max(1, limit / found.count)).map { (row: $0, fault: entry.fault) }
        }.prefix(limit)
        let described = try data.describe("\(id).examples", shown.map(\.row))
        let table = table(data)
        let wholeFaulty = try faulty.whole
        let wholeContested = try contradictions?.rows.whole
        return .measured(
            Measurement(
                findings: findings, overview: "all examples are well formed",
                values: ["faults": table.values(found)],
                examples: shown.map {
                    ReportValue(described[$0.row]!.example, adding: ["kind": .text($0.fault.rawValue)])
                },
                figures: found.isEmpty ? [] : [table.figure("Malformed examples", found)],
                possibleCauses: found.allSatisfy { $0.fault == .conflictingChoice } ? [LabelConflicts().id] : [],
                isRepairable: findings.affect(lessThan: 0.2) && data.unlabeledSplits.isEmpty
                    && !found.contains { $0.fault == .standsStill },
                rows: wholeFaulty.map { faulty in { flaggedRows(found, faulty, contested: wholeContested ?? []) } }))
    }

    private func flaggedRows(_ found: [Entry], _ faulty: [FaultyRows], contested: [RowAddress]) -> [FlaggedRow] {
        found.flatMap { split, fault, _ in
            let rows =
                faulty[split].rows[fault] ?? contested.filter { $0.table == split }.map(\.ordinal).sorted()
            let reason = FlaggedRow.Reason(fault.rawValue)
            return rows.map { FlaggedRow(split: split, row: $0, reason: reason) }
        }
    }

    private func table(_ data: PartitionedData) -> FindingTable<Entry> {
        [
            .text("split", heading: "Split") { data.splits[$0.split].name },
            .text("kind") { $0.fault.rawValue },
            .count("rows", heading: "Rows") { $0.count.rows },
            .text(heading: "Fault") { $0.fault.phrase.text },
            .proportion("rows_interval", heading: "Share") { ($0.count.rows, of: data.splits[$0.split].rowCount) },
        ]
    }
}
