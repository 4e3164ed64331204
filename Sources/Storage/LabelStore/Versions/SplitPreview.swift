package import QuorumCore

/// The texts of a version that is about to be frozen, for trying out ties.
package struct SplitPreview: Sendable {
    /// Returns the sets of texts that are near duplicates, by index.
    package typealias DuplicateSearch = @Sendable (SplitPreview) -> [[Int]]

    /// The share of its texts that train and test must each keep when near duplicates are brought together.
    private static let minKeptShare = 0.25

    package private(set) var texts: [String] = []
    package let form: Form
    /// With a form, the fields of the task of each text.
    package private(set) var fields: [TaskFields] = []
    private var examples: [UnsplitExample] = []
    private let request: FreezeRequest
    let tasks: SettledTasks
    let parent: VersionID?
    private let previous: [String: Split]
    private let ties: [[String]]

    init(of request: FreezeRequest, in db: VersionStore.Transaction) throws(StoreError) {
        self.request = request
        let project = try db.project(request.project)
        form = project.form
        tasks = try SettledTasks(
            of: project, matching: request.filter?.filter, includingGold: request.includesGold,
            in: db)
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

    /// The version's splits. They keep near duplicates together, unless that would all but empty train or test.
    func finalPlan(from db: VersionStore.Transaction) throws(StoreError) -> (splits: SplitPlan, dividesDuplicates: Bool)
    {
        let plain = plan()
        if let training = request.training { return (training.plan(for: tasks, from: plain), false) }
        guard let search = request.duplicateSearch, Set(plain.groups.values).count > 1 else { return (plain, false) }
        var preview = self
        try preview.readTexts(from: db)
        let duplicates = preview.texts.isEmpty ? [] : search(preview)
        let areDivided = duplicates.contains { set in Set(set.map { plain.split(of: preview.examples[$0]) }).count > 1 }
        guard areDivided else { return (plain, false) }
        let joined = preview.plan(duplicates: duplicates)
        let remaining = preview.members(in: joined)
        var needed = preview.members(in: plain)
        if needed[.test] != nil { needed[.validation] = nil }
        let isUsable = needed.allSatisfy { split, texts in
            Double(remaining[split]?.count ?? 0) >= Self.minKeptShare * Double(texts.count)
        }
        return isUsable ? (joined, false) : (plain, true)
    }

    private func plan(tying sets: [[Int]] = [], duplicates: [[Int]] = []) -> SplitPlan {
        func groups(_ set: [Int]) -> [String] { set.map { examples[$0].group } }
        return SplitPlan(
            sizes: tasks.groups, imported: request.keepsSplits ? tasks.importedSplits : [:], previous: previous,
            ties: ties + sets.map(groups), duplicates: duplicates.map(groups), ratios: request.ratios,
            seed: request.seed, evaluation: tasks.evaluation)
    }

    private func members(in plan: SplitPlan) -> [Split: [Int]] {
        Dictionary(grouping: examples.indices) { plan.split(of: examples[$0]) }
    }
}
