internal import Consensus
internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// Labels in a tree. An answer also votes for their ancestors, and the deepest nodes with a majority win.
struct PathRule: StructureRule {
    let advice = "a path with a name on each level, such as Fluency/Grammar"
    private let takesSeveral: Bool
    private let question: any Question

    init(for answers: Column) {
        takesSeveral = (0..<answers.count).contains { Self.list(in: answers.text($0) ?? "") != nil }
        var matching = Matching()
        matching.match = .path
        question = QuestionSettings(kind: takesSeveral ? .multilabel : .classification, matching: matching).question
    }

    func answer(in cell: String, spelling: (String) -> String) -> String? {
        names(in: cell).flatMap { answer(of: $0.map { $0.map(spelling) }) }
    }

    private func names(in cell: String) -> [[String]]? {
        let labels = (Self.list(in: cell)?.map { $0.name ?? "" } ?? [cell]).map { label in
            LabelPath.components(of: PathNotation.path(label)).map { Self.trimmed($0) }.joined(separator: "/")
        }
        return labels.allSatisfy(LabelPath.isWellFormed) ? labels.map(LabelPath.nodes) : nil
    }

    private func answer(of names: [[String]]) -> String? {
        let labels = names.map { $0.compactMap { LabelPath.components(of: $0).last }.joined(separator: "/") }
        return takesSeveral || labels.count == 1 ? text(of: Set(labels)) : nil
    }

    func label(of answers: [String]) -> (text: String, support: Int, isTied: Bool) {
        var votes: [String: Int] = [:]
        for answer in answers {
            for node in Set(question.labels(in: answer).flatMap(LabelPath.nodes)) { votes[node, default: 0] += 1 }
        }
        let accepted = votes.filter { 2 * $0.value > answers.count }
        let most = votes.values.max() ?? 0
        let needsLabel = !takesSeveral || 2 * answers.count { !question.labels(in: $0).isEmpty } > answers.count
        guard accepted.isEmpty, needsLabel else {
            let isTied = takesSeveral && votes.values.contains { 2 * $0 == answers.count }
            return (text(of: Set(accepted.keys)), accepted.values.min() ?? answers.count - most, isTied)
        }
        // A majority has chosen some label, so the top node with the most votes has to do.
        let leaders = votes.filter { $0.value == most && LabelPath.components(of: $0.key).count == 1 }.keys
        return (text(of: [leaders.min() ?? ""]), most, leaders.count > 1)
    }

    func outcome(of answers: [String], policy: QuorumPolicy) -> QuorumOutcome {
        question.decide(answers.map { (answer: $0, key: $0) }, policy: policy).outcome
    }

    func similarity(_ answer: String, label: String) -> Double { question.score(answer, truth: label) }

    private func text(of nodes: Set<String>) -> String {
        let deepest = Array(LabelPath.deepest(of: nodes))
        return takesSeveral ? CanonicalAnswer.text(labels: deepest) : deepest[0]
    }
}
