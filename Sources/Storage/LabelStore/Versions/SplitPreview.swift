package import QuorumCore
import ServiceRecords

/// The texts of a version that is about to be frozen, for trying out ties.
package struct SplitPreview: Sendable {
    package private(set) var texts: [String] = []
    package let form: Form
    /// With a form, the fields of the task of each text.
    package private(set) var fields: [TaskFields] = []
    private(set) var examples: [UnsplitExample] = []
    private let request: FreezeRequest
    let tasks: SettledTasks
    let judge: VersionJudge?
    let parent: VersionID?
    let previous: [String: Split]
    let ties: [[String]]

    init(of request: FreezeRequest, in db: VersionStore.Transaction) throws(StoreError) {
        self.request = request
        let project = try db.project(request.project)
        form = project.form
        tasks = try SettledTasks(
            of: project, matching: request.filter?.filter, includingGold: request.includesGold, judge: request.judge,
            in: db)
        judge = try request.judge.map { (model) throws(StoreError) in try VersionJudge(model, of: project, in: db) }
        let ancestry = try db.ancestry(of: request, groups: Set(tasks.groups.keys))
        parent = ancestry.parent
        previous = ancestry.splits
        ties = try db.tiedGroups(in: request.project)
    }

    mutating func readTexts(from db: VersionStore.Transaction) throws(StoreError) {
        for batch in tasks.ids.batches(of: SettledTasks.pageSize) {
            let rows = try db.query(Array(batch)) {
                """
                SELECT t.id, \(SettledTasks.group), \(ImportedSplit.columns), c.metadata, c.text, \(TextPair.columns)
                FROM task t JOIN chunk c ON c.id = t.chunk JOIN source s ON s.id = c.source
                WHERE t.id IN \($0) AND c.text IS NOT NULL ORDER BY t.id
                """
            }
            for var row in rows {
                try examples.append(
                    UnsplitExample(task: row.next(), group: row.next(), imported: ImportedSplit(row: &row).split))
                let metadata: String? = try row.next()
                let text: String = try row.next()
                let pair: TextPair? = try row.next()
                if form.encoding == .object {
                    fields.append(TaskFields(of: form, text: text, metadata: metadata, pair: pair))
                }
                texts.append([text, pair?.a, pair?.b].compactMap { $0 }.joined(separator: "\n"))
            }
        }
    }

    package var hasOnlyRecordings: Bool { texts.isEmpty && tasks.count > 0 }

    /// The texts of each split that would have any, if these sets of texts were tied too. Texts are given by index.
    package func splits(tying sets: [[Int]]) -> [[Int]] {
        let members = members(in: plan(tying: sets))
        return Split.allCases.compactMap { members[$0] }
    }

    /// The sets of texts that neither a group nor a stored tie connects.
    package func unconnected(_ sets: [[Int]]) -> [[Int]] {
        let leaders = GroupSplit.leaders(of: ties)
        return sets.filter { set in Set(set.map { leaders[examples[$0].group] ?? examples[$0].group }).count > 1 }
    }

    package func tasks(of set: [Int]) -> Set<TaskID> { Set(set.map { examples[$0].task }) }

    /// The splits that the version gets, and what the search for ties found.
    struct FinalPlan {
        let splits: SplitPlan
        var divided = DividedTexts()
        var nearDuplicates: [[UnsplitExample]] = []
    }

    func finalPlan(from db: VersionStore.Transaction) throws(StoreError) -> FinalPlan {
        let plain = plan()
        if let training = request.training { return FinalPlan(splits: training.plan(for: tasks, from: plain)) }
        guard let search = request.tieSearch, Set(plain.groups.values).count > 1 else {
            return FinalPlan(splits: plain)
        }
        var preview = self
        try preview.readTexts(from: db)
        guard !preview.texts.isEmpty, let found = search(preview) else { return FinalPlan(splits: plain) }
        let (splits, divided) = preview.plan(keeping: found, insteadOf: plain)
        let nearDuplicates = found.nearDuplicates.map { $0.map { preview.examples[$0] } }
        return FinalPlan(splits: splits, divided: divided, nearDuplicates: nearDuplicates)
    }

    /// The imported splits that the version keeps, by group.
    var importedSplits: [String: Set<Split>] { request.keepsSplits ? tasks.importedSplits : [:] }

    /// - Parameter placed: The splits of some new groups.
    func plan(tying sets: [[Int]] = [], duplicates: [[Int]] = [], placing placed: [String: Split] = [:]) -> SplitPlan {
        SplitPlan(
            sizes: tasks.groups, imported: importedSplits, previous: previous.merging(placed) { earlier, _ in earlier },
            ties: ties + sets.map(groups), duplicates: duplicates.map(groups), ratios: request.ratios,
            seed: request.seed, evaluation: tasks.evaluation)
    }

    func groups(of set: [Int]) -> [String] { set.map { examples[$0].group } }

    func members(in plan: SplitPlan) -> [Split: [Int]] {
        Dictionary(grouping: examples.indices) { plan.split(of: examples[$0]) }
    }
}
