internal import TableIO

/// Checks answers in the layout of SQuAD, which have a `text` and the `answer_start` at which their context has it.
enum AnswerOffsets {
    /// Returns the rows with an answer that none of their texts has at its offset, each with the first such answer.
    static func wrongAnswers(_ answers: Column, contexts: [Column]) -> [(row: Int, text: String, start: Int)] {
        answers.asText().withCells { cells in
            (0..<answers.count).compactMap { row in
                guard cells[row].first == UInt8(ascii: "{") || cells[row].first == UInt8(ascii: "["),
                    let cell = NestedCell(cells[row])
                else { return nil }
                lazy var texts = contexts.compactMap { $0.text(row) }
                return spans(in: cell).first { text, start in
                    start >= 0 && !texts.contains { has($0, text, at: start) }
                }.map { (row, $0.text, $0.start) }
            }
        }
    }

    /// Reads an object of two lists, or a list of objects.
    private static func spans(in cell: NestedCell) -> [(text: String, start: Int)] {
        cell.children.flatMap { answer in
            let values = ["text", "answer_start"].map { key in
                (answer.member(key)?.elements ?? []).map { String(decoding: $0, as: UTF8.self) }
            }
            return zip(values[0], values[1]).compactMap { text, start in Int(start).map { (text, $0) } }
        }
    }

    /// Offsets count Unicode scalars, as Python does.
    private static func has(_ context: String, _ answer: String, at start: Int) -> Bool {
        context.unicodeScalars.dropFirst(start).starts(with: answer.unicodeScalars)
    }
}
