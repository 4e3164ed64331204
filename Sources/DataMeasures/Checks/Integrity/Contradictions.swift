internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import TableIO

/// The rows whose input has another target in any split, for the shapes in which only one target can be right.
struct Contradictions {
    /// What one row says about an input.
    private struct Claim: BitwiseCopyable {
        let input: UInt64
        let target: UInt64
        let row: RowAddress
    }

    private typealias Reader = (_ split: Int, _ row: Int) -> (input: UInt64, target: UInt64)?

    let fault: ExampleFault
    let rows: Partitioned<[RowAddress]>

    init?(_ data: PartitionedData, questions: Partitioned<[ChoiceQuestions]>, notation: AnswerNotation) throws {
        let reader: (MeasuredData, [ChoiceQuestions]) -> Reader
        switch data.schema.shape {
        case .preference:
            fault = .reversed
            reader = { part, _ in Self.preferences(part) }
        case .tokens where data.schema.targetColumn != nil && !data.roles.rowsAreAnswers:
            fault = .conflictingTags
            reader = { part, _ in Self.tags(part) }
        case .multipleChoice where data.schema.input.contains { $0.role != .choices } && !data.roles.rowsAreAnswers:
            fault = .conflictingChoice
            reader = { Self.choices($0, $1, notation) }
        default: return nil
        }
        rows = data.parts.zip(questions).map { part, questions -> [Claim] in
            let read = reader(part, questions)
            return part.splits.indices.flatMap { split in
                (0..<part.splits[split].rowCount).compactMap { row in
                    read(split, row).map {
                        Claim(input: $0.input, target: $0.target, row: part.address(split, row: row))
                    }
                }
            }
        }.shuffled("contradictions") { (claim: Claim) in claim.input }.map { claims in
            let first = Dictionary(claims.lazy.map { ($0.input, $0.target) }) { first, _ in first }
            let contested = Set(claims.lazy.filter { first[$0.input] != $0.target }.map(\.input))
            return claims.filter { contested.contains($0.input) }.map(\.row)
        }
    }

    private static func preferences(_ part: MeasuredData) -> Reader {
        let prompts = part.rowKeys(.prompts)
        let answers = part.schema.target.prefix(2).map { part.rowKeys(by: [$0.column], normalised: true) }
        return { split, row in
            let chosen = answers[0][split][row]
            let rejected = answers[1][split][row]
            return chosen == rejected ? nil : (prompts[split][row].adding(chosen.low &+ rejected.low).low, chosen.low)
        }
    }

    private static func tags(_ part: MeasuredData) -> Reader {
        let sentences = part.rowKeys(by: [part.schema.inputColumn!], normalised: false)
        let tags = part.splits.map { $0.table[part.schema.targetColumn!]?.asText() }
        return { split, row in
            guard let cell = tags[split]?.cell(row), cell.contains(where: { $0 > 0x20 }) else { return nil }
            return (sentences[split][row].low, cell.withUnsafeBytes { ByteHash.hash($0, seed: 0) })
        }
    }

    /// The order of the choices does not matter.
    private static func choices(_ part: MeasuredData, _ questions: [ChoiceQuestions], _ notation: AnswerNotation)
        -> Reader
    {
        let keys = part.rowKeys(by: part.schema.input.filter { $0.role != .choices }.map(\.column), normalised: false)
        return { split, row in
            guard case .choice(let index) = questions[split].answer(row, in: notation) else { return nil }
            let hashes = questions[split].choices[row].map { $0.withUnsafeBytes { ByteHash.hash($0, seed: 0) } }
            return (keys[split][row].adding(hashes.reduce(0, &+)).low, hashes[index])
        }
    }
}
