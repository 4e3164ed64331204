internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO

/// `integrity.examples`: finds examples that break the rules of their shape, such as a chat without a reply.
/// `ExampleFault` lists the faults.
struct MalformedExamples: Check {
    let id = "integrity.examples"
    let title = "Malformed examples"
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

    /// A preference between two answers to a prompt.
    private struct Preference: BitwiseCopyable {
        let key: RowKey
        let row: RowAddress
        let prefersLowerKey: Bool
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
        let reversed = data.schema.shape == .preference ? reversedRows(data) : nil
        let reversedCounts = try reversed?.reduce("\(id).reversed") { [splits = data.splits.indices] rows in
            splits.map { split in
                let own = rows.filter { $0.table == split }
                return Count(rows: own.count, first: Smallest(own, limit: limit))
            }
        }.get()
        let (counts, isIOB1) = (try own.get(), try balance.get() < 0)
        let found = data.splits.indices.flatMap { split in
            ExampleFault.allCases.compactMap { fault -> Entry? in
                guard let count = fault == .reversed ? reversedCounts?[split] : counts[split][fault], count.rows > 0
                else { return nil }
                // A split without any target has prompts only, or withholds its answers.
                let isExpected =
                    fault == .noTarget && count.rows == data.splits[split].rowCount || fault == .tagSequence && isIOB1
                return isExpected ? nil : (split, fault, count)
            }
        }
        // A series may rest for a while, as rain does.
        let findings = found.map { split, fault, count in
            let isLarge =
                fault != .standsStill && Double(count.rows) > data[Self.failShare] * Double(data.splits[split].rowCount)
            return data.finding(
                Verdict(fails: isLarge, warns: true), rows: count.rows, in: [split], kind: fault.rawValue)
        }
        let shown = found.flatMap { entry in
            entry.count.first.sorted.prefix(max(1, limit / found.count)).map { (row: $0, fault: entry.fault) }
        }.prefix(limit)
        let described = try data.describe("\(id).examples", shown.map(\.row))
        let table = table(data)
        let (wholeFaulty, wholeReversed) = (try faulty.whole, try reversed?.whole)
        return .measured(
            Measurement(
                verdict: findings.map(\.verdict).max() ?? .pass,
                summary: found.isEmpty
                    ? "all examples are well formed"
                    : found.map {
                        "\(Wording.count($0.count.rows, "row")) of \(data.splits[$0.split].name) \($0.fault.phrase)"
                    }
                    .joined(separator: "; "),
                advice:
                    "Correct or drop these rows; \(option: .rows) lists them all. A model learns nothing from them, "
                    + "or the wrong thing, and a trainer may refuse them.",
                values: ["faults": table.values(found)],
                examples: shown.map {
                    ReportValue(described[$0.row]!.example, adding: ["kind": .text($0.fault.rawValue)])
                },
                figures: found.isEmpty ? [] : [table.figure("Malformed examples", found)],
                rows: wholeFaulty.map { faulty in { flaggedRows(found, faulty, reversed: wholeReversed ?? []) } },
                findings: findings))
    }

    private func flaggedRows(_ found: [Entry], _ faulty: [FaultyRows], reversed: [RowAddress]) -> [FlaggedRow] {
        found.flatMap { split, fault, _ in
            let rows =
                fault == .reversed
                ? reversed.filter { $0.table == split }.map(\.ordinal).sorted() : faulty[split].rows[fault]!
            let reason = FlaggedRow.Reason(fault.rawValue)
            return rows.map { FlaggedRow(split: split, row: $0, reason: reason) }
        }
    }

    /// The rows whose prompt and answers occur in any split with the other answer chosen.
    private func reversedRows(_ data: PartitionedData) -> Partitioned<[RowAddress]> {
        data.parts.map { part -> [Preference] in
            let prompts = part.rowKeys(.prompts)
            let answers = part.schema.target.prefix(2).map { part.rowKeys(by: [$0.column], normalised: true) }
            return prompts.indices.flatMap { split in
                prompts[split].indices.compactMap { row in
                    let (chosen, rejected) = (answers[0][split][row], answers[1][split][row])
                    guard chosen != rejected else { return nil }
                    let key = prompts[split][row].adding(min(chosen, rejected).low).adding(max(chosen, rejected).low)
                    return Preference(key: key, row: part.address(split, row: row), prefersLowerKey: chosen < rejected)
                }
            }
        }.shuffled("\(id).preferences") { (preference: Preference) in preference.key.low }.map { preferences in
            let contested = Set(preferences.filter(\.prefersLowerKey).map(\.key))
                .intersection(preferences.filter { !$0.prefersLowerKey }.map(\.key))
            return preferences.filter { contested.contains($0.key) }.map(\.row)
        }
    }

    private func table(_ data: PartitionedData) -> FindingTable<Entry> {
        [
            .text("split", heading: "Split") { data.splits[$0.split].name },
            .text("kind") { $0.fault.rawValue },
            .count("rows", heading: "Rows") { $0.count.rows },
            .text(heading: "Fault") { $0.fault.phrase },
            .proportion("rows_interval", heading: "Share") { ($0.count.rows, of: data.splits[$0.split].rowCount) },
        ]
    }
}
