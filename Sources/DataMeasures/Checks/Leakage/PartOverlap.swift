internal import DatasetReader
internal import MapReduce
internal import QuorumCore
internal import TableIO
internal import TextSimilarity

/// `leakage.parts`: finds examples that differ as a whole, but share a part with another split.
///
/// A part is one text of several, a passage, the start of a chat, or a target. It may have another place in the other
/// example. Parts that are short or that many examples have are left out.
struct PartOverlap: Check {
    let id = "leakage.parts"
    let title = "Prompts and passages across splits"
    let approach = CheckApproach.search
    let needs: [MissingInput] = [.splits]
    let traits: Set<CheckTrait> = [.findsCopies]
    let advice =
        "A model has seen a part of these examples. Split by that part, or report scores with and without these "
        + "rows."

    static let warnShare = Threshold(
        "leakage.parts.rows_warn", 0.01,
        "share of a split's rows with a part in another split at which the check warns, or fails if the part is a "
            + "prompt or a side of a translation", within: 0...1)
    var thresholds: [Threshold] { [Self.warnShare] }

    /// Short answers recur by chance more often than short inputs do.
    private static let minWords = (input: 3, target: 8)
    /// A text of fewer words that more than `Boilerplate.maxTexts` examples have is an instruction, not a passage.
    private static let minPassageWords = 25
    private static let maxPassageShare = 0.05

    func measure(_ data: PartitionedData) throws -> CheckOutcome {
        guard let parts = comparedParts(data) else { return .missingInput(.parts) }
        let rowCount = data.rowCount
        let shared = try SharedPieces(
            id, data, pieces: { pieces(of: parts, in: $0) }, isTelling: { Self.isTelling($0, rowCount: rowCount) })
        let overlaps = shared.overlaps(data)
        func share(_ rows: Int, _ split: Int) -> Double { Double(rows) / Double(max(1, data.splits[split].rowCount)) }
        func verdict(_ overlap: Overlap) -> Verdict {
            let decisive = overlap.count.rowsByKind.filter { parts[Int($0.key)].isDecisive }.values.reduce(0, +)
            func isLarge(_ rows: Int) -> Bool { rows > 0 && share(rows, overlap.from) >= data[Self.warnShare] }
            return isLarge(decisive) ? .fail : isLarge(overlap.count.rows) ? .warn : .pass
        }
        func rank(_ overlap: Overlap) -> (Verdict, Int, Double) {
            let isInTraining = overlap.count.rows > 0 && overlap.other == data.trainingSplit
            return (verdict(overlap), isInTraining ? 1 : 0, share(overlap.count.rows, overlap.from))
        }
        let ranked = overlaps.filter { $0.count.rows > 0 }.sorted { rank($0) > rank($1) }
        var findings = ranked.map {
            data.finding(
                verdict($0), rows: $0.count.rows, from: $0.from, other: $0.other, statement: statement($0, parts, data))
        }
        let examples = try findings.quoteRows { try self.examples(ranked[$0], parts, data) }
        let table = SharedPieces.table(data, other: "Also in", rows: "Rows")
        return .measured(
            Measurement(
                findings: findings,
                overview: findings.first?.statement.text
                    ?? "examples that differ share no distinctive part across splits",
                values: ["pairs": table.values(overlaps)], examples: examples,
                figures: [table.figure("Examples with a part in another split", overlaps)],
                extent: shared.counts.map(\.rows),
                // Cleaning keeps the rows of a prompt together, and only a shared prompt fails the check.
                isRepairable: findings.first?.verdict == .fail,
                rows: try shared.flaggedRows(data, kind: "part") { parts[Int($0)].source }))
    }

    /// Returns the sets of rows of an undivided dataset that share a part, by the verdict that dividing them can cause.
    func ties(in data: MeasuredData) -> (failing: [[Int]], warning: [[Int]]) {
        guard let parts = comparedParts(data) else { return ([], []) }
        var failing: [[Int]] = []
        var warning: [[Int]] = []
        SharedPieces.forEachRepeat(among: pieces(of: parts, in: data)) { equal in
            let rows = Set(equal.map(\.ordinal)).sorted()
            guard rows.count > 1, Self.isTelling(equal, rowCount: data.splits[0].rowCount) else { return }
            let isDecisive = equal.contains { parts[Int($0.kind)].isDecisive }
            if isDecisive { failing.append(rows) } else { warning.append(rows) }
        }
        return (failing, warning)
    }

    private typealias Overlap = SharedPieces.Overlap

    private enum Part {
        case text(ExamplePart)
        case starts(OpeningExchanges)

        /// The part that reports quote.
        private var quoted: ExamplePart {
            switch self {
            case .text(let part): part
            case .starts(let starts): starts.prompts
            }
        }

        var column: String { quoted.column }
        var source: String { quoted.source }
        var isDecisive: Bool { if case .text(let part) = self { part.isDecisive } else { true } }

        /// What a statement calls the part.
        var name: Message { if case .text(let part) = self { part.title } else { "the first turns in '\(source)'" } }
    }

    /// Returns the parts to compare, the decisive ones first, or nil if examples have fewer than two.
    private func comparedParts(_ data: some MeasurementContext) -> [Part]? {
        // Negatives and choices are drawn from a common pool, and tags say nothing without their tokens.
        let compared =
            data.schema.parts.filter { ![.negative, .choices, .tags, .other].contains($0.role) }
            .map(Part.text) + (OpeningExchanges(data.schema).map { [.starts($0)] } ?? [])
        return compared.count > 1 ? compared.filter(\.isDecisive) + compared.filter { !$0.isDecisive } : nil
    }

    /// Returns whether equal pieces connect their rows. A system prompt or a template does not.
    private static func isTelling(_ equal: ArraySlice<RowPiece>, rowCount: Int) -> Bool {
        let owners = Set(equal.map(\.owner)).count
        return owners <= Boilerplate.maxTexts
            || equal.first!.words >= minPassageWords && Double(owners) <= Double(rowCount) * maxPassageShare
    }

    private func pieces(of parts: [Part], in data: MeasuredData) -> [RowPiece] {
        let inputs = data.rowKeys(.prompts)
        var pieces: [RowPiece] = []
        pieces.reserveCapacity(parts.count * inputs.joined().count)
        for (kind, compared) in parts.enumerated() {
            guard case .text(let part) = compared else {
                if case .starts(let starts) = compared { pieces += starts.pieces(in: data, kind: Int16(kind)) }
                continue
            }
            let isInput = part.isDecisive || data.schema.input.contains(part)
            let minWords =
                part.role == .opening
                ? OpeningExchanges.minFirstMessageWords : isInput ? Self.minWords.input : Self.minWords.target
            for (index, split) in data.splits.enumerated() {
                let texts = OrderedTexts.mapNormalised(
                    split.table[part.column]!, threads: data.settings.threads, null: (key: RowKey(group: 0), words: 0)
                ) { (key: RowKey(value: $0), words: WordHasher.countWords(in: $0, upTo: Self.minPassageWords)) }
                for (row, text) in texts.enumerated() {
                    // A picture counts as a passage.
                    let words = part.role == .picture && text.words > 0 ? Self.minPassageWords : text.words
                    guard words >= minWords else { continue }
                    pieces.append(
                        RowPiece(
                            key: text.key, owner: inputs[index][row].low, ordinal: split.ordinal(row),
                            split: Int16(index), kind: Int16(kind), words: Int32(words)))
                }
            }
        }
        return pieces
    }

    private func statement(_ overlap: Overlap, _ parts: [Part], _ data: PartitionedData) -> Message {
        let (from, rows) = (data.splits[overlap.from], overlap.count.rows)
        let kinds = overlap.count.rowsByKind.sorted { ($1.value, $0.key) < ($0.value, $1.key) }
        let names = kinds.map { kind, rows in
            kinds.count > 1 ? Message("\(parts[Int(kind)].name) (\(count: rows))") : parts[Int(kind)].name
        }
        return "\(count: rows) of \(count: from.rowCount) \(from.name) rows \(rows == 1 ? "shares" : "share") a part "
            + "with another example in \(data.splits[overlap.other].name): \(names.joined(by: ", "))"
    }

    private func examples(_ overlap: Overlap, _ parts: [Part], _ data: PartitionedData) throws -> [ReportValue] {
        let matches = overlap.count.first.sorted
        let pairs = matches.map { match in
            RowPair(
                row: match.row, twin: match.twin,
                texts: ([parts[Int(match.kind)].column], [parts[Int(match.twinKind)].column]))
        }
        let described = try data.describe("\(id).examples.\(overlap.from).\(overlap.other)", pairs: pairs)
        return zip(matches, described).map { match, members in
            ReportValue(members, adding: ["part": .text(parts[Int(match.kind)].column)])
        }
    }
}
