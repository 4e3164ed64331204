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

    private struct FaultyRow: Comparable, Codable {
        let address: RowAddress
        var cell: FaultyCell?

        static func == (a: FaultyRow, b: FaultyRow) -> Bool { a.address == b.address }
        static func < (a: FaultyRow, b: FaultyRow) -> Bool { a.address < b.address }
    }

    private struct Count: Mergeable {
        var rows: Int
        var first: Smallest<FaultyRow>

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
        // A statement names the first row's cell, even in a report without examples.
        let kept = max(1, limit)
        let questions = data.parts.map { $0.choiceQuestions() }
        // Other shapes have nothing to decode, so a distributed job saves two passes.
        let isDecoded = [.multipleChoice, .tokens].contains(data.schema.shape)
        let notation =
            !isDecoded
            ? TargetNotation()
            : try data.parts.zip(questions).reduce("\(id).notation") { TargetNotation($0, questions: $1) }.get()
        let scanned = data.parts.zip(questions).map { part, questions in
            part.splits.indices.map { split in
                FaultyRows(
                    part.splits[split].table, schema: part.schema,
                    questions: questions.isEmpty ? nil : questions[split],
                    notation: notation, cellLimit: kept, threads: part.settings.threads)
            }
        }
        let coverage = !isDecoded ? RuleCoverage([]) : try scanned.reduce("\(id).coverage") { RuleCoverage($0) }.get()
        let faulty = scanned.map { $0.map { $0.countingBrokenSpans(in: coverage.columnsWithOpeningTags) } }
        let own = data.parts.zip(faulty).reduce("\(id).rows") { part, splits in
            splits.enumerated().map { split, faulty in
                faulty.rows.reduce(into: [ExampleFault: Count]()) { counts, entry in
                    let first = entry.value.prefix(kept).map {
                        FaultyRow(address: part.address(split, row: $0), cell: faulty.cells[entry.key]?[$0])
                    }
                    counts[entry.key] = Count(rows: entry.value.count, first: Smallest(first, limit: kept))
                }
            }
        }
        let contradictions = try Contradictions(data, questions: questions, notation: notation.answers)
        let contested = try contradictions?.rows.reduce("\(id).contradictions") { [splits = data.splits.indices] rows in
            splits.map { split in
                let own = rows.filter { $0.table == split }.map { FaultyRow(address: $0) }
                return Count(rows: own.count, first: Smallest(own, limit: kept))
            }
        }.get()
        let counts = try own.get()
        let found = data.splits.indices.flatMap { split in
            ExampleFault.allCases.compactMap { fault -> Entry? in
                guard let count = fault == contradictions?.fault ? contested?[split] : counts[split][fault],
                    count.rows > 0
                else { return nil }
                // A split without any target has prompts only, or withholds its answers.
                let isExpected = fault == .noTarget && count.rows == data.splits[split].rowCount
                return isExpected ? nil : (split, fault, count)
            }
        }
        let shown = found.flatMap { entry in
            entry.count.first.sorted.prefix(max(1, limit / found.count)).map { (row: $0, fault: entry.fault) }
        }.prefix(limit)
        let quoted = found.map { $0.count.first.sorted.prefix(min(2, limit)) }
        let described = try data.describe(
            "\(id).examples", (shown.map(\.row) + quoted.joined()).map(\.address).distinct)
        func example(_ row: FaultyRow, _ fault: ExampleFault) -> ReportValue {
            ReportValue(described[row.address]!.example, adding: ["kind": .text(fault.rawValue)])
                .adding(row.cell.map { .init(["column": .text($0.column), "value": .text($0.quote)]) } ?? [])
        }
        let findings = zip(found, quoted).map { entry, rows in
            makeFinding(entry, data).with(examples: rows.map { example($0, entry.fault) })
        }
        let caveats = coverage.caveats(notation)
        let table = table(data)
        let wholeFaulty = try faulty.whole
        let wholeContested = try contradictions?.rows.whole
        return .measured(
            Measurement(
                findings: findings,
                overview: caveats.isEmpty
                    ? "all examples are well formed" : "no example breaks a rule that could be applied",
                caveats: caveats, notes: caveats.map(\.text),
                values: ["faults": table.values(found)],
                examples: shown.map(example),
                figures: found.isEmpty ? [] : [table.figure("Malformed examples", found)],
                possibleCauses: found.allSatisfy { $0.fault == .conflictingChoice } ? [LabelConflicts().id] : [],
                isRepairable: data.unlabeledSplits.isEmpty && found.allSatisfy { isRepairable($0, data) },
                rows: wholeFaulty.map { faulty in { flaggedRows(found, faulty, contested: wholeContested ?? []) } }))
    }

    /// Dropping a fifth of a split is no repair, and a series may rightly stand still.
    private func isRepairable(_ entry: Entry, _ data: PartitionedData) -> Bool {
        entry.fault != .standsStill && 5 * entry.count.rows < data.splits[entry.split].rowCount
    }

    private func makeFinding(_ entry: Entry, _ data: PartitionedData) -> Finding {
        let (split, rows) = (data.splits[entry.split], entry.count.rows)
        let isLarge = !entry.fault.onlyWarns && Double(rows) > data[Self.failShare] * Double(split.rowCount)
        let fault: Message = "\(count: rows) row\(plural: rows) of \(split.name) \(entry.fault.phrase)"
        let instance = entry.count.first.sorted[0].cell?.instance
        return data.finding(
            Verdict(fails: isLarge, warns: true), rows: rows, in: [entry.split], kind: entry.fault.rawValue,
            statement: instance.map { Message("\(fault), such as \($0)") } ?? fault,
            advice: "Correct or drop these rows; \(option: .rows) lists them all. A model learns nothing from them, "
                + "or the wrong thing, and a trainer may refuse them.")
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
