internal import Consensus
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// The votes on the tasks that a version leaves out because they were not settled. They count towards its agreement.
struct UnsettledVotes {
    private let tasks: [[VersionVote]]
    private let view: FormView

    /// - Parameter examples: The number of examples that are measured. A selection is measured on its own votes alone.
    init(of version: DatasetVersion, in store: LabelStore, view: FormView, examples: Int) async throws(ExportError) {
        self.view = view
        let isWhole = examples == version.exampleCount - version.erasedCount && !view.splitsRanking
        do {
            tasks = isWhole ? try await store.versions.unsettledVotes(of: version.id) : []
        } catch {
            throw ExportError(store: error)
        }
    }

    var isEmpty: Bool { tasks.isEmpty }

    /// The votes on each task, or on each element that the question is asked about.
    func items(of question: QuestionSettings) -> [[VersionVote]] {
        guard view.namesQuestions else { return tasks }
        let rule = view.rule
        return tasks.flatMap { votes in
            let reference = FormAnswer(votes[0].key)
            var elements: [Int: [VersionVote]] = [:]
            for vote in votes {
                let values = rule.values(of: question, in: FormAnswer(vote.key), along: reference).map { $0?.value }
                for case (let element, let key?) in values.enumerated() {
                    elements[element, default: []].append(vote.answering(key, key: key))
                }
            }
            return elements.sorted { $0.key < $1.key }.map(\.value)
        }
    }
}
