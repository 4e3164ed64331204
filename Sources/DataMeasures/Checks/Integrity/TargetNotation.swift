internal import DatasetReader
internal import MapReduce
internal import TableIO

/// How the whole dataset writes its answers and tags. The reader needs this to decode those of any part.
struct TargetNotation: Mergeable {
    private(set) var answers = AnswerNotation()
    /// By column.
    private(set) var tags: [String: TagNotation] = [:]

    init() {}

    /// - Parameter questions: The questions of each split of the part, if the examples have choices.
    init(_ part: MeasuredData, questions: [ChoiceQuestions]) {
        for split in questions { answers.merge(split.notation) }
        for name in part.schema.target.filter({ $0.role == .tags }).map(\.source) {
            for column in part.splits.compactMap({ $0.table[name] }) {
                tags[name, default: TagNotation()].merge(TagNotation(column))
            }
        }
    }

    mutating func merge(_ other: TargetNotation) {
        answers.merge(other.answers)
        tags.merge(other.tags)
    }
}

extension MeasuredData {
    /// Reads the questions of each split. Returns none unless the examples are multiple-choice questions.
    func choiceQuestions() -> [ChoiceQuestions] {
        guard schema.shape == .multipleChoice else { return [] }
        return splits.indices.map {
            ChoiceQuestions(splits[$0], schema: schema, label: hasLabels($0) ? labelColumn : nil)
        }
    }
}
