/// The decisions about a folder's tables: which split of which subset each one is, or why it is left out.
///
/// The steps are in the extensions, in this order: `+Sources`, `+Joins`, `+Subsets` and `+Splits`.
struct Arrangement {
    struct Placement {
        let source: TableSource
        let split: String
        /// The values that name the subset.
        var values: PathTemplate.Values = [:]
        /// The name of a subset that follows no pattern.
        var block: String?

        var subset: String { block ?? values.subsetName }
    }

    let evidence: RowEvidence
    var placements: [Placement] = []
    /// The pattern of the subsets, if there are any.
    var pattern: String?
    var leftOut: [String: UnreadFiles.Reason] = [:]
    /// The tables that are left out, but that belong to their split if the folder must be one dataset.
    var alternatives: [TableSource] = []
    var questions: [ReadingQuestion] = []

    /// - Parameters:
    ///   - splits: The split of each table whose path names one.
    ///   - others: The files of unknown formats, which may have a line for each row of a table.
    init(tables: [String], splits: [String: String], others: [String], evidence: RowEvidence) {
        self.evidence = evidence
        var sources = sources(of: tables, splits: splits)
        addJoins(to: &sources, others: others)
        place(sources)
        dropQuestionsAboutUnreadJoins()
    }

    /// Tables are joined before it is known which of them are read.
    private mutating func dropQuestionsAboutUnreadJoins() {
        let read = Set(placements.flatMap { $0.source.files + $0.source.globs })
        questions = questions.compactMap { question in
            var question = question
            let files = question.files
            if question.topic == .parts {
                question.files = files.filter { read.contains($0) || FilePattern.isPattern($0) }
            }
            if question.topic == .join {
                question.files = files.indices.filter { read.contains(files[$0 - $0 % 2]) }.map { files[$0] }
            }
            return question.files.isEmpty ? nil : question
        }
    }

    mutating func leaveOut(_ source: TableSource, as reason: UnreadFiles.Reason) {
        for file in source.files + source.joins.map(\.path) { leftOut[file] = reason }
    }

    /// Adds a question, or adds its files to an earlier question on the same topic.
    mutating func ask(_ topic: ReadingQuestion.Topic, about files: [String], columns: [String] = []) {
        guard let index = questions.firstIndex(where: { $0.topic == topic && $0.columns == columns }) else {
            return questions.append(ReadingQuestion(topic: topic, files: files, columns: columns))
        }
        questions[index].files += files
    }
}
