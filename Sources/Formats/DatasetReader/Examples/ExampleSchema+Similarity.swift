internal import CoreAlgorithms
package import TableIO
package import TextSimilarity

/// The texts by which examples with parts are near duplicates.
///
/// Two questions about one long passage share most of their words, yet are different examples. So a background is
/// replaced by a digest that is as long as the rest. Examples are then similar only if they have the same background
/// and their rest is similar too. Choices are sorted, since a question is the same in any order of them.
extension ExampleSchema {
    /// Whether examples can be near duplicates in another way than their inputs.
    package var comparesTargets: Bool { hasInputText && !target.isEmpty && shape != .tokens }

    /// - Parameter withTarget: Whether to compare whole examples instead of inputs.
    package func similarityTexts(in table: Table, withTarget: Bool) -> PackedTexts {
        // Pictures alone have no words, so their captions are compared.
        let target = withTarget || !hasInputText ? targetColumn.map { table[$0]! } : nil
        let isBackground = joinedInput.map { $0.isBackground || target != nil && isInputBackground }
        let isChoice = joinedInput.map { $0.role == .choices }
        guard isBackground.contains(true) || isChoice.contains(true) else {
            let input = table[inputColumn!]!
            return PackedTexts(target.map { Column.joining([input, $0], name: "") } ?? input)
        }
        let columns = joinedInput.map { table[$0.column]! } + [target].compactMap { $0 }
        let joined = Column.joining(columns, name: "") { cells in
            let isReplaced = isBackground + [false]
            let isSorted = isChoice + [false]
            let kept = cells.indices.filter { !isReplaced[$0] }
            let choices = kept.filter { isSorted[$0] }.flatMap { cells[$0].split(separator: UInt8(ascii: "\n")) }
            let rest =
                kept.filter { !isSorted[$0] }.map { cells[$0] } + choices.sorted { $0.lexicographicallyPrecedes($1) }
            let background = cells.indices.filter { isReplaced[$0] }.map { cells[$0] }
            let length = rest.reduce(0) { $0 + $1.count }
            return length == 0 ? background : rest + [Self.digest(of: background, length: length)[...]]
        }
        return PackedTexts(joined)
    }

    /// Words of seven letters that depend on all of the normalised texts; none if those are empty.
    private static func digest(of texts: [ArraySlice<UInt8>], length: Int) -> [UInt8] {
        var normalised: [UInt8] = []
        for text in texts { text.withUnsafeBytes { TextNormaliser.append($0, to: &normalised) } }
        guard !normalised.isEmpty else { return [] }
        let seed = normalised.withUnsafeBytes { ByteHash.hash($0, seed: 0) }
        var words: [UInt8] = []
        for index in 0...UInt64(length / 8) {
            let hash = ByteHash.hash(word: index, seed: seed)
            for letter in 0..<UInt64(7) { words.append(UInt8(ascii: "a") + UInt8(hash >> (4 * letter) & 15)) }
            words.append(UInt8(ascii: " "))
        }
        return words
    }
}
