internal import QuorumCore
internal import TableIO

/// The choices and the answer of each multiple-choice question in a split.
///
/// An answer may be a letter (`C`, `(c)`, `Option C`), a number from 0 or from 1, or the text of a choice. `AnswerNotation`
/// decides between these for the whole dataset, because `2` can be a position as well as a choice.
package struct ChoiceQuestions {
    package enum Answer: Equatable {
        /// The row has no answer, or its whole split withholds the answers with a placeholder or negative numbers.
        case missing
        /// An index into the row's choices.
        case choice(Int)
        /// The answer is written like the others, but the row has no such choice.
        case noSuchChoice
        /// Nothing connects the answer with the choices, or the choices cannot be told apart.
        case undecodable
    }

    private enum Position: Equatable {
        /// Counted from 0.
        case letter(Int)
        case number(Int)
    }

    /// The two ways to read an answer's cell.
    private struct Readings {
        let position: Position?
        /// The index of the choice with the answer's text.
        let equalChoice: Int?

        var isNegative: Bool { if case .number(..<0) = position { equalChoice == nil } else { false } }
    }

    /// Each row's choices, without the letters in `A) 12` and `(b) 7` if all of them have theirs. An empty choice keeps
    /// its position, unless only empty ones follow.
    package let choices: [[[UInt8]]]
    /// The column with the answers, or nil if the split has none.
    package let answerColumn: String?
    /// Nil for a row without an answer.
    private let readings: [Readings?]

    /// - Parameter label: The label column, if the split has labels.
    package init(_ split: Dataset.Split, schema: ExampleSchema, label: String?) {
        let sources = schema.input.filter { $0.role == .choices }.compactMap { split.original($0.source) }
        let columns = sources.map { column in
            column.asText().withCells { cells in (0..<column.count).map { Self.choices(in: cells[$0]) } }
        }
        let choices = (0..<split.rowCount).map { row in Self.trimmed(columns.flatMap { $0[row] }) }
        self.choices = choices
        guard let name = label ?? schema.part(.response)?.source, let read = split.table[name],
            let written = split.original(name)
        else {
            answerColumn = nil
            readings = choices.map { _ in nil }
            return
        }
        answerColumn = name
        let labeled = sources.count == 1 ? sources[0].asText() : nil
        var cellsSeen: Set<[UInt8]> = []
        let all = written.asText().withCells { cells in
            choices.indices.map { row -> Readings? in
                guard !read.isNull(row) else { return nil }
                if cellsSeen.count < 2 { cellsSeen.insert(Array(cells[row])) }
                let own = labeled?.withCells { Self.labels(in: $0[row]) }.firstIndex(of: Array(cells[row]))
                return own.map { Readings(position: .letter($0), equalChoice: nil) }
                    ?? Self.readings(of: cells[row], among: choices[row])
            }
        }
        let hasPlaceholder = cellsSeen.count == 1 && all.allSatisfy { $0?.position == nil && $0?.equalChoice == nil }
        readings = hasPlaceholder || all.allSatisfy { $0?.isNegative ?? true } ? all.map { _ in nil } : all
    }

    /// The evidence that this split gives about the notation.
    package var notation: AnswerNotation {
        var notation = AnswerNotation()
        for case (let readings?, let choices) in zip(readings, choices) where choices.count > 1 {
            notation.answers += 1
            if readings.equalChoice != nil { notation.texts += 1 }
            switch readings.position {
            case .letter(let index):
                notation.positions += 1
                if index < choices.count { notation.positionsInRange += 1 }
            case .number(let number):
                if number == 0 { notation.hasZero = true }
                if number <= 2 * choices.count { notation.positions += 1 }
                if (0...choices.count).contains(number) { notation.positionsInRange += 1 }
            case nil: break
            }
        }
        return notation
    }

    /// Decodes the answer of a row.
    ///
    /// - Parameter notation: The merged notation of all splits.
    package func answer(_ row: Int, in notation: AnswerNotation) -> Answer {
        guard let readings = readings[row] else { return .missing }
        guard choices[row].count > 1 else { return .undecodable }
        func choice(at index: Int) -> Answer {
            choices[row].indices.contains(index)
                ? .choice(index) : readings.equalChoice.map(Answer.choice) ?? .noSuchChoice
        }
        switch (notation.form, readings.position) {
        case (.positions, .letter(let index)): return choice(at: index)
        case (.positions, .number(let number)): return choice(at: number - (notation.hasZero ? 0 : 1))
        case (.texts, .letter(let index)) where readings.equalChoice == nil: return choice(at: index)
        case (.texts, _): return readings.equalChoice.map(Answer.choice) ?? .noSuchChoice
        case (.positions, nil), (nil, _): return readings.equalChoice.map(Answer.choice) ?? .undecodable
        }
    }

    // MARK: - Cells

    /// Reads a list, an object with a list of texts as in ARC, an object with a letter for each choice, or one choice.
    private static func choices(in cell: UnsafeRawBufferPointer) -> [[UInt8]] {
        guard let nested = NestedCell(cell) else { return [Array(cell)] }
        guard nested.isObject else {
            return nested.children.map { ($0.member("text") ?? $0).text(separator: " ") }
        }
        if let list = nested.member("text") ?? nested.member("choices") { return list.elements }
        let members = nested.members.sorted { $0.key < $1.key }
        return members.allSatisfy { $0.key.count == 1 }
            ? members.map { $0.value.text(separator: " ") } : nested.elements
    }

    /// Returns the labels that a cell gives its choices, as ARC does. They need not start at `A`.
    private static func labels(in cell: UnsafeRawBufferPointer) -> [[UInt8]] {
        guard let nested = NestedCell(cell) else { return [] }
        return nested.isObject
            ? nested.member("label")?.elements ?? []
            : nested.children.map { $0.member("label")?.text(separator: " ") ?? [] }
    }

    private static func trimmed(_ written: [[UInt8]]) -> [[UInt8]] {
        let choices = Array(written.prefix(written.lastIndex { !$0.isEmpty }.map { $0 + 1 } ?? 0))
        let bare = choices.enumerated().compactMap { index, choice -> [UInt8]? in
            guard let (letter, rest) = leadingLetter(of: choice[...]), letter == index, !rest.isEmpty else {
                return nil
            }
            return Array(rest)
        }
        return bare.count == choices.count ? bare : choices
    }

    /// Reads `C`, `(c)`, `C.` or `C: Paris` as the index of the letter and the text after it.
    private static func leadingLetter(of text: ArraySlice<UInt8>) -> (index: Int, rest: ArraySlice<UInt8>)? {
        let text = text.drop { $0 == UInt8(ascii: "(") }
        guard let letter = text.first, letter.isASCIILetter, text.dropFirst().first.map(").:".utf8.contains) ?? true
        else { return nil }
        return (Int(letter | 0x20) - Int(UInt8(ascii: "a")), text.dropFirst(2).drop { $0 == 0x20 })
    }

    /// Returns nil if the cell has no answer.
    private static func readings(of cell: UnsafeRawBufferPointer, among choices: [[UInt8]]) -> Readings? {
        let answers = (NestedCell(cell)?.elements ?? [Array(cell)]).map(withoutBlanks).filter { !$0.isEmpty }
        guard let whole = answers.first else { return nil }
        guard answers.count == 1 else { return Readings(position: nil, equalChoice: nil) }
        let key = comparable(whole)
        var equalChoice = choices.firstIndex { $0[...] == whole } ?? choices.firstIndex { comparable($0[...]) == key }
        let answer = withoutNoun(whole)
        if let number = number(answer.drop { $0 == UInt8(ascii: "(") }.prefix { $0 != UInt8(ascii: ")") }).flatMap(
            Int.init(exactly:))
        {
            return Readings(position: .number(number), equalChoice: equalChoice)
        }
        guard let (letter, rest) = leadingLetter(of: answer) else {
            return Readings(position: nil, equalChoice: equalChoice)
        }
        // The text decides in `C. Paris`, because the letter of `E. coli` is no position.
        if !rest.isEmpty, equalChoice == nil {
            equalChoice = choices.firstIndex { comparable($0[...]) == comparable(rest) }
        }
        return Readings(position: rest.isEmpty ? .letter(letter) : nil, equalChoice: equalChoice)
    }

    /// Returns the `C` of `Option C` or `answer: C`.
    private static func withoutNoun(_ text: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
        let noun = ["option", "choice", "answer"].first { text.map { $0 | 0x20 }.starts(with: $0.utf8) }
        return noun.map { text.dropFirst($0.utf8.count).drop(while: " :_".utf8.contains) } ?? text
    }

    /// Returns the text without case, outer blanks and a final period, and a number in one spelling.
    private static func comparable(_ text: ArraySlice<UInt8>) -> [UInt8] {
        let text = withoutBlanks(Array(text))
        if let number = number(text) { return Array(number.description.utf8) }
        return text.dropLast(text.last == UInt8(ascii: ".") ? 1 : 0).map { $0.isASCIILetter ? $0 | 0x20 : $0 }
    }

    private static func number(_ text: ArraySlice<UInt8>) -> Double? {
        text.last?.isASCIIDigit == true || text.first?.isASCIIDigit == true
            ? Double(String(decoding: text, as: UTF8.self)) : nil
    }

    private static func withoutBlanks(_ text: [UInt8]) -> ArraySlice<UInt8> {
        text.prefix(text.lastIndex { $0 > 0x20 }.map { $0 + 1 } ?? 0).drop { $0 <= 0x20 }
    }
}

extension UInt8 {
    var isASCIILetter: Bool { (self | 0x20) &- UInt8(ascii: "a") < 26 }
}
