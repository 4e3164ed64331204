internal import TableIO

/// How often a model gave each answer to the rows of each true label.
struct ConfusionTable {
    struct Label {
        let name: String
        /// The number of rows for each predicted answer that occurs, the most frequent first. An empty answer is nil.
        let predictions: [(name: String?, rows: Int)]

        var rows: Int { predictions.reduce(0) { $0 + $1.rows } }
        var correct: Int { rows(predicted: name) }
        var recall: Double { Double(correct) / Double(rows) }

        func rows(predicted answer: String?) -> Int { predictions.first { $0.name == answer }?.rows ?? 0 }
    }

    let labels: [Label]
    /// The labels and the other predicted answers, in order. An empty answer is nil, and comes last.
    let answers: [String?]

    /// - Parameter predictions: A model's answer for each row of the split.
    init(_ truth: TrueAnswers, rows: [Int], predictions: [String?]) {
        let pairs = rows.map { (label: truth.column.text($0) ?? "", prediction: predictions[$0] ?? "") }
        let list = AnswerList(labels: pairs.lazy.map(\.label), predictions: pairs.lazy.map(\.prediction), of: truth)
        let all: [String?] = list.names + [nil]
        let empty = list.names.count
        var counts = [[Int: Int]](repeating: [:], count: list.names.count)
        for pair in pairs {
            guard let label = list.index(of: pair.label) else { continue }
            counts[label][list.index(of: pair.prediction) ?? empty, default: 0] += 1
        }
        labels = zip(list.names, counts).filter { !$1.isEmpty }.map { name, counts in
            let sorted = counts.sorted { ($1.value, $0.key) < ($0.value, $1.key) }
            return Label(name: name, predictions: sorted.map { (all[$0.key], $0.value) })
        }
        answers = counts.contains { $0[empty] != nil } ? all : Array(all.dropLast())
    }
}
