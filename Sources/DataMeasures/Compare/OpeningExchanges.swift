internal import CoreAlgorithms
internal import DatasetReader
internal import MapReduce
internal import TableIO
internal import TextSimilarity

/// The starts of the chats whose first message is too short to tell them apart. A chat shares its start with its
/// continuations.
///
/// A start is the fewest turns that have twelve words, three of them from the user. So a greeting and its answer are not
/// enough.
struct OpeningExchanges {
    /// A first message of this many words is compared by itself.
    static let minFirstMessageWords = 8
    private static let minWords = 12
    private static let minUserWords = 3

    /// The user's messages.
    let prompts: ExamplePart
    private let firstMessages: String?

    /// Fails unless the input is a chat alone. Chats about different images or documents may well start alike.
    init?(_ schema: ExampleSchema) {
        guard schema.joinedInput.count == 1, schema.joinedInput[0].reading == .prompts else { return nil }
        prompts = schema.joinedInput[0]
        firstMessages = schema.input.first { $0.role == .opening }?.column
    }

    /// Returns the key of each chat's start, by split and row. It is nil if the first message is long, or the chat short.
    func keys(in data: MeasuredData, except scripted: Set<RowKey> = []) -> [[RowKey?]] {
        data.splits.map { split in
            let chats = split.table[prompts.source]!.asText()
            let openings = firstMessages.map { split.table[$0]!.asText() }
            let (rowCount, batches) = (split.rowCount, data.settings.threads * 4)
            return parallelMap(batches, threads: data.settings.threads) { batch in
                let rows = rowCount * batch / batches..<rowCount * (batch + 1) / batches
                let words = openings?.withCells { cells in
                    rows.map { WordHasher.countWords(in: cells[$0], upTo: Self.minFirstMessageWords) }
                }
                return chats.withCells { cells in
                    rows.map { row in
                        words?[row - rows.lowerBound] ?? 0 < Self.minFirstMessageWords ? Self.key(of: cells[row]) : nil
                    }
                }
            }.flatMap { $0 }.map { $0.flatMap { scripted.contains($0) ? nil : $0 } }
        }
    }

    /// Returns the starts as pieces, which are owned by the inputs of their rows.
    func pieces(in data: MeasuredData, kind: Int16 = 0) -> [RowPiece] {
        let inputs = data.rowKeys(.prompts)
        return keys(in: data).enumerated().flatMap { split, keys in
            keys.enumerated().compactMap { row, key in
                key.map {
                    RowPiece(
                        key: $0, owner: inputs[split][row].low, ordinal: data.splits[split].ordinal(row),
                        split: Int16(split), kind: kind)
                }
            }
        }
    }

    /// Returns the starts that so many different chats have that they are a script, and connect nothing.
    func scripted(in data: PartitionedData) throws -> Set<RowKey> {
        try data.parts.map { pieces(in: $0) }.shuffled("openings.pieces") { (piece: RowPiece) in piece.key.low }
            .reduce("openings.scripted") { pieces in
                var keys: Set<RowKey> = []
                SharedPieces.forEachRepeat(among: pieces) {
                    if Set($0.map(\.owner)).count > Boilerplate.maxTexts { keys.insert($0.first!.key) }
                }
                return keys
            }.get()
    }

    private static func key(of cell: UnsafeRawBufferPointer) -> RowKey? {
        var text: [UInt8] = []
        var (words, userWords) = (0, 0)
        for turn in ChatMessages(inChatColumn: cell)?.turns ?? [] where turn.speaker != .system {
            let count = turn.text.withUnsafeBytes { WordHasher.countWords(in: $0, upTo: minWords) }
            words += count
            if turn.speaker == .user { userWords += count }
            text += turn.text
            text.append(UInt8(ascii: "\n"))
            if words >= minWords, userWords >= minUserWords {
                return text.withUnsafeBytes { TextNormaliser.withNormalised($0) { RowKey(value: $0) } }
            }
        }
        return nil
    }
}
