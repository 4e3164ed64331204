internal import Consensus
internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// How answers with parts are read, combined and compared. Except for cells, they are in the form that `answer(in:)` gives.
protocol StructureRule: Sendable {
    /// What a cell should hold, to complete "write".
    var advice: String { get }
    var metric: QuestionAgreement.Metric { get }

    /// nil if the cell is malformed.
    ///
    /// - Parameter spelling: Gives the usual spelling of each name in it.
    func answer(in cell: String, spelling: (String) -> String) -> String?
    /// What one of two answers to a task has, and the other should have too.
    func mismatch(_ answer: String, _ other: String) -> String?
    /// `support` is the number of votes for the label's weakest part.
    func label(of answers: [String]) -> (text: String, support: Int, isTied: Bool)
    /// A project's decision. The key of a settled outcome is its label.
    func outcome(of answers: [String], policy: QuorumPolicy) -> QuorumOutcome
    func similarity(_ answer: String, label: String) -> Double

    /// - Parameter answers: The answer of each label code.
    func agreement(_ votes: CodedVotes, answers: [String]) -> QuestionAgreement
}

extension StructureRule {
    var metric: QuestionAgreement.Metric { .similarity }

    func mismatch(_ answer: String, _ other: String) -> String? { nil }

    func agreement(_ votes: CodedVotes, answers: [String]) -> QuestionAgreement {
        QuestionAgreement(votes, keys: answers, metric: metric, score: similarity)
    }

    /// Writes equal answers alike, and notes which spellings it has merged.
    ///
    /// - Parameter place: Tells the user where a row is.
    func canonical(
        _ cells: Column, path: String, isExact: Bool, place: (Int) -> String
    ) throws(DatasetError) -> (column: Column, notes: [String]) {
        var names: [String] = []
        func read(_ spelling: (String) -> String) throws(DatasetError) -> Column {
            let answers = try (0..<cells.count).map { (row) throws(DatasetError) in
                guard let answer = answer(in: cells.text(row) ?? "", spelling: spelling) else {
                    throw DatasetError(
                        "malformed", path,
                        "\(place(row)) has '\(Excerpt.prefix(of: cells.text(row) ?? ""))'; write \(advice)")
                }
                return answer
            }
            return Column(name: cells.name, texts: answers)
        }
        let exact = try read { name in
            names.append(name)
            return name
        }
        let spellings = LabelSpellings([Column(name: cells.name, texts: names)])
        guard !isExact, !spellings.merged.isEmpty else { return (exact, []) }
        let usual = Dictionary(
            spellings.merged.flatMap { group in group.others.map { ($0, group.label) } }, uniquingKeysWith: min)
        return (try read { usual[$0] ?? $0 }, [spellings.note(column: cells.name)])
    }

    static func trimmed(_ name: some StringProtocol) -> String {
        String(name.drop(while: \.isWhitespace).reversed().drop(while: \.isWhitespace).reversed())
    }

    /// The elements of a list that is written as JSON or as Python prints it.
    static func list(in cell: String) -> [JSONTree]? { JSONTree.string(trimmed(cell)).decoded.elements }
}

extension Column {
    init(name: String, texts: [String]) { self.init(name: name, storage: .utf8(UTF8Column(texts))) }
}
