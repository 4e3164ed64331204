internal import Consensus
package import LabelStore
package import QuorumCore
package import ServiceRecords
package import TableIO

/// A frozen version loaded into tables, for measuring. Recordings are referenced, not loaded.
package struct VersionTable: Sendable {
    package let project: Project
    package let version: DatasetVersion
    /// The non-empty splits, in order. Each has the default columns of an export, except for `audio` and `metadata`.
    package let splits: [(split: Split, table: Table)]
    /// For each split, the path of each row's recording relative to the media folder; nil for text rows.
    package let mediaKeys: [Split: [String?]]
    /// For each split, the task of each row.
    package let tasks: [Split: [TaskID]]
    /// One row per answer: `task`, `worker` (a pseudonym), `label` (the normalised answer), `on_unsettled_task` and
    /// `on_reviewed_task`.
    package let votes: Table
    /// Whether the votes include those on the tasks that were not settled.
    package let hasUnsettledVotes: Bool
    /// The name of the column that holds the consensus answer.
    package let answerColumn: String
    /// The column of the labeled text; nil if all examples are recordings. It is derived from `inputSources` if those
    /// are not empty.
    package let inputColumn: String?
    /// The columns that are joined into `inputColumn`, for examples that no single column identifies.
    package let inputSources: Set<String>
    package let hasRecordings: Bool
    /// The fields and questions that the splits have.
    package let form: Form
    /// Takes the place of `votes`, for each question of a form that people answer independently.
    package let votesByQuestion: [String: Table]
    /// The storage keys of the files in a form's fields.
    package let fileKeys: Set<String>

    /// The columns that say where an example and its label come from. A model does not train on them.
    package static let bookkeepingColumns: Set<String> = [
        "source", "group", "start", "end", "support", "votes", "agreement", LabelSource.column,
    ]

    private static let votesPerPage = 1000

    /// Loads all examples of a version, with their votes.
    package static func load(_ version: VersionID, from store: LabelStore) async throws(ExportError) -> VersionTable {
        try await load(version, from: store, spool: nil, withVotes: true, narrowedTo: nil) { _ in true }
    }

    /// - Parameter part: Some of the fields and questions of the project's form.
    /// - Parameter isIncluded: Selects examples by their ordinal.
    static func load(
        _ version: VersionID, from store: LabelStore, spool: ExampleSpool?, withVotes: Bool, narrowedTo part: Form?,
        where isIncluded: (Int) -> Bool
    ) async throws(ExportError) -> VersionTable {
        let frozen: DatasetVersion
        let project: Project
        let confirmed: [TaskID: Timestamp]
        do {
            frozen = try await store.versions.version(version)
            project = try await store.versions.project(of: version)
            confirmed = withVotes ? try await store.versions.confirmations(before: version) : [:]
        } catch {
            throw ExportError(store: error)
        }
        let kind = project.kind
        let form = part ?? project.form
        let view = FormView(project)
        var votesByQuestion: [String: VoteBatch] = [:]
        var fileKeys: Set<String> = []
        var batches: [Split: ExampleBatch] = [:]
        var areReviewed: [TaskID: Bool] = [:]
        var hasPassages = false
        var hasRecordings = false
        let pages = ExamplePages(of: frozen, in: store, spool: spool, view: view)
        try await pages.read { (page) throws(ExportError) in
            for example in page where isIncluded(example.ordinal) {
                batches[example.split, default: ExampleBatch(form)].append(example)
                if example.passage == nil { hasRecordings = true }
                let task = example.task
                let isReviewed =
                    LabelSource(example.label) == .expert
                    || confirmed[example.label.task].map { $0 >= example.label.decidedAt } == true
                guard view.question == nil else {
                    if example.passage != nil { hasPassages = true }
                    if withVotes { areReviewed[example.label.task] = isReviewed }
                    continue
                }
                fileKeys.formUnion(form.fileFields.flatMap(task.fields.files).map(\.storageKey))
                for question in form.questions where withVotes && question.isIndependent {
                    for (element, votes) in task.votes(on: question).enumerated() {
                        let item = "\(example.label.task)" + (question.each == nil ? "" : "/\(element)")
                        for vote in votes {
                            votesByQuestion[question.name, default: VoteBatch()].append(
                                vote, on: item, isReviewed: isReviewed)
                        }
                    }
                }
            }
        }
        var votes = try await votes(on: areReviewed, of: version, in: store)
        var hasUnsettledVotes = false
        if withVotes {
            let count = batches.values.reduce(0) { $0 + $1.tasks.count }
            let unsettled = try await UnsettledVotes(of: frozen, in: store, view: view, examples: count)
            hasUnsettledVotes = !unsettled.isEmpty
            if let question = view.question { votes.append(unsettled: unsettled.items(of: question)) }
            for question in form.questions {
                votesByQuestion[question.name]?.append(unsettled: unsettled.items(of: question))
            }
        }
        let joinsInput = hasPassages && (kind.hasTextPair || hasRecordings)
        let hasModelLabels = batches.values.contains(where: \.hasModelLabels)
        return VersionTable(
            project: project, version: frozen,
            splits: Split.allCases.compactMap { split in
                batches[split].map {
                    (
                        split,
                        $0.table(
                            withPassages: hasPassages, withJoinedInput: joinsInput, withLabelSource: hasModelLabels)
                    )
                }
            },
            mediaKeys: batches.mapValues(\.mediaKeys), tasks: batches.mapValues(\.tasks),
            votes: votes.table, hasUnsettledVotes: hasUnsettledVotes,
            answerColumn: kind.answerColumn,
            inputColumn: joinsInput ? ExampleBatch.joinedInputColumn : hasPassages ? kind.passageColumn : nil,
            inputSources: joinsInput ? Set([kind.passageColumn] + kind.pairColumns) : [], hasRecordings: hasRecordings,
            form: form, votesByQuestion: votesByQuestion.mapValues(\.table), fileKeys: fileKeys)
    }

    /// - Parameter tasks: For each, whether a reviewer has set its label.
    private static func votes(
        on tasks: [TaskID: Bool], of version: VersionID, in store: LabelStore
    ) async throws(ExportError) -> VoteBatch {
        var batch = VoteBatch()
        var last: AnnotationID?
        while !tasks.isEmpty {
            let page: [VersionVote]
            do {
                page = try await store.versions.votes(of: version, after: last, limit: votesPerPage)
            } catch {
                throw ExportError(store: error)
            }
            for vote in page {
                guard let isReviewed = tasks[vote.task] else { continue }
                batch.append(vote, on: vote.task.description, isReviewed: isReviewed)
            }
            guard let lastVote = page.last, page.count == votesPerPage else { break }
            last = lastVote.annotation
        }
        return batch
    }
}
