/// The distinct labels or ratings among some cells, in order. Cells that differ only in spelling have the same index.
struct AnswerList {
    private(set) var keys: [String] = []
    /// How each answer is shown. People's spelling is preferred to a model's.
    private(set) var names: [String] = []
    private var indices: [String: Int] = [:]

    init(labels: some Sequence<String>, predictions: some Sequence<String>, of truth: TrueAnswers) {
        let cells = Set(labels).sorted() + Set(predictions).sorted()
        let answers = cells.compactMap { cell in truth.singleAnswer(in: cell).map { (cell: cell, answer: $0) } }
        let namesByKey = Dictionary(answers.map { ($0.answer.key, $0.answer.name) }) { first, _ in first }
        keys = namesByKey.keys.sorted { (Int($0) ?? .max, $0) < (Int($1) ?? .max, $1) }
        names = keys.compactMap { namesByKey[$0] }
        let indicesByKey = Dictionary(uniqueKeysWithValues: zip(keys, 0...))
        for (cell, answer) in answers { indices[cell] = indicesByKey[answer.key] }
    }

    /// Returns nil for a cell that is missing, empty or no answer of this kind.
    func index(of cell: String?) -> Int? { cell.flatMap { indices[$0] } }
}
