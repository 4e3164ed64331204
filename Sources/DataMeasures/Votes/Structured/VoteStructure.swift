internal import Consensus
internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// Answers whose parts are voted on.
package enum VoteStructure: Sendable {
    case rankings
    case paths

    func rule(for answers: Column) -> any StructureRule {
        self == .rankings ? RankingRule() : PathRule(for: answers)
    }
}

/// How such answers are read, combined and compared. Except for cells, they are in the form that `answer(of:)` gives.
protocol StructureRule: Sendable {
    /// What a cell should hold, to complete "write".
    var advice: String { get }

    /// The tiers of a ranking, or the nodes on the way to each label. nil if the cell is malformed.
    func names(in cell: String) -> [[String]]?

    func answer(of names: [[String]]) -> String?

    /// What one of two answers to a task has, and the other should have too.
    func mismatch(_ answer: String, _ other: String) -> String?

    /// `support` is the number of votes for the label's weakest part.
    func label(of answers: [String]) -> (text: String, support: Int, isTied: Bool)

    /// A project's decision. The key of a settled outcome is its label.
    func outcome(of answers: [String], policy: QuorumPolicy) -> QuorumOutcome

    func similarity(_ answer: String, label: String) -> Double
}

extension StructureRule {
    /// Writes equal answers alike, and notes which spellings it has merged.
    ///
    /// - Parameter place: Tells the user where a row is.
    func canonical(
        _ cells: Column, path: String, isExact: Bool, place: (Int) -> String
    ) throws(DatasetError) -> (column: Column, notes: [String]) {
        let parsed = (0..<cells.count).map { names(in: cells.text($0) ?? "") }
        let all = Column(name: cells.name, texts: parsed.flatMap { ($0 ?? []).joined() })
        let spellings = LabelSpellings([all])
        let merged = isExact ? [] : spellings.merged
        let usual = Dictionary(
            merged.flatMap { group in group.others.map { ($0, group.label) } }, uniquingKeysWith: min)
        var answers: [String] = []
        for (row, names) in parsed.enumerated() {
            guard let names, let answer = answer(of: names.map { $0.map { usual[$0] ?? $0 } }) else {
                throw DatasetError(
                    "malformed", path,
                    "\(place(row)) has '\(Excerpt.prefix(of: cells.text(row) ?? ""))'; write \(advice)")
            }
            answers.append(answer)
        }
        return (Column(name: cells.name, texts: answers), merged.isEmpty ? [] : [spellings.note(column: cells.name)])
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
