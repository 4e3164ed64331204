import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// The rows and splits of the version that freezing would give now.
struct VersionPreviewJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "VersionPreview"
    static let maxMovedTasks = 100
    private static let maxCopies = 1000

    enum Cause: String, Codable, Sendable, CaseIterable {
        case settings, copies, ties
    }

    struct Move: Codable, Sendable {
        /// The split in the earlier version.
        let oldSplit: Split
        /// The split that they would get.
        let newSplit: Split
        /// The number of examples.
        let examples: Int
    }

    struct MovedTask: Codable, Sendable {
        /// The example's task.
        let task: TaskID
        /// What the pages call it.
        let number: Int
        /// The recording or text that it asks about.
        let chunk: ChunkJSON
        /// The split in the earlier version.
        let oldSplit: Split
        /// The split that it would get.
        let newSplit: Split
    }

    struct Comparison: Codable, Sendable {
        /// The name of the earlier version.
        let version: String
        /// Whether it has been exported.
        let isExported: Bool
        /// The number of its examples.
        let examples: Int
        /// The number of examples that it lacks.
        let added: Int
        /// The number of its examples that would be left out.
        let removed: Int
        /// The number of its examples that would change their split.
        let moved: Int
        /// The same by their splits.
        let moves: [Move]
        /// Up to 100 of them, beginning with those that would leave test.
        let movedTasks: [MovedTask]
        /// Why they would move: other `settings` for the splits, added near `copies`, or else `ties`. null if none would.
        @Nullable var cause: Cause?
        /// Up to 1,000 added tasks that are near copies, and connect a moved example with others.
        let copies: [TaskID]
    }

    struct Kept: Codable, Sendable {
        /// The number of rows that meet all conditions.
        let examples: Int
        /// Those of them that people labeled.
        let byPeople: Int
        /// Those of them that have the judge's verdict.
        let byJudge: Int
        /// Those of them that have an accepted prediction.
        let accepted: Int
        /// The number of rows that fail a condition.
        let leftOut: Int
        /// The kept rows by split.
        let splits: [String: Int]
        /// About how many of the judge's rows people would not keep, or without conditions, how many are wrong. null
        /// without a judge, or if there is a `problem`.
        @Nullable var bad: Int?
        /// The upper bound of `bad`, with 95 % confidence. Also null if `flatters` is true.
        @Nullable var maxBad: Int?
        /// About how many rows the judge's verdict leaves out although people would keep them. null if `bad` is.
        @Nullable var goodLeftOut: Int?
        /// Why the sample says nothing about the judge. null if it does, or without a judge.
        @Nullable var problem: JudgeEvidence.Problem?
        /// Whether the judge was changed after the labels of the sample existed.
        let flatters: Bool

        init(_ rows: KeptRows) {
            examples = rows.sizes.values.reduce(0, +)
            byPeople = rows.origins[.people] ?? 0
            byJudge = rows.origins[.verdict] ?? 0
            accepted = rows.origins[.accepted] ?? 0
            leftOut = rows.leftOut
            splits = VersionPreviewJSON.splits(rows.sizes)
            flatters = rows.evidence?.flatters ?? false
            bad = rows.errors?.expected
            maxBad = rows.errors?.bound
            goodLeftOut = rows.errors?.goodLeftOut
            problem = rows.evidence?.problem
        }
    }

    /// The name that freezing would return.
    let name: String
    /// Whether a version with just this content exists already.
    let isFrozen: Bool
    /// The number of examples.
    let examples: Int
    /// The same by split.
    let splits: [String: Int]
    /// The tasks that are left out because they are flagged as private.
    let withheld: Int
    /// The tasks that are left out because they have a model's label and belong to validation or test.
    let omittedModelLabels: Int
    /// The unanswered tasks that are left out because the judge has no usable verdict. 0 without a judge.
    let unjudged: Int
    /// The tasks of the project's random sample that wait for people's label. They never take a judge's verdict.
    let waitingInSample: Int
    /// The examples of the random sample that are in validation and test, whatever the shares of those splits are.
    let heldOutSample: Int
    /// What an export with the conditions in `keep` would hold. null without `keep`.
    @Nullable var kept: Kept?
    /// The difference from the last export, or else from the last version. null if there is no version.
    @Nullable var comparison: Comparison?

    /// - Parameter listed: The moved tasks to describe.
    init(
        _ preview: VersionPreview, kept: KeptRows?, since baseline: VersionService.Baseline?,
        listed: [TaskID: TaskContent], form: Form
    ) {
        name = preview.name
        isFrozen = preview.isFrozen
        examples = preview.sizes.values.reduce(0, +)
        splits = Self.splits(preview.sizes)
        withheld = preview.withheld
        omittedModelLabels = preview.omittedModelLabels
        unjudged = preview.unjudged
        waitingInSample = preview.waitingInSample
        heldOutSample = preview.heldOutSample
        self.kept = kept.map(Kept.init)
        guard let baseline, let found = preview.comparison else { return }
        let cause: Cause = !baseline.hasSameSettings ? .settings : found.copies.isEmpty ? .ties : .copies
        let moves = Split.allCases.reversed().flatMap { from in
            Split.allCases.map { to in
                Move(oldSplit: from, newSplit: to, examples: found.moves.count { $0.from == from && $0.to == to })
            }
        }
        let movedTasks = found.moves.prefix(Self.maxMovedTasks).compactMap { move in
            listed[move.task].map {
                MovedTask(
                    task: move.task, number: $0.number, chunk: ChunkJSON($0.content, of: move.task, in: form),
                    oldSplit: move.from, newSplit: move.to)
            }
        }
        comparison = Comparison(
            version: baseline.version.name, isExported: baseline.isExported,
            examples: baseline.version.exampleCount - baseline.version.erasedCount, added: found.added,
            removed: found.removed, moved: found.moves.count, moves: moves.filter { $0.examples > 0 },
            movedTasks: movedTasks, cause: found.moves.isEmpty ? nil : cause,
            copies: cause == .copies ? Array(found.copies.prefix(Self.maxCopies)) : [])
    }

    private static func splits(_ sizes: [Split: Int]) -> [String: Int] {
        Dictionary(uniqueKeysWithValues: Split.allCases.map { ($0.rawValue, sizes[$0] ?? 0) })
    }
}
