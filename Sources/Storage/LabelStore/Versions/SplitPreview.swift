package import QuorumCore

/// The texts of a version that is about to be frozen, for trying out ties before they are stored.
package struct SplitPreview: Sendable {
    package private(set) var texts: [String] = []
    package let form: Form
    /// With a form, the fields of the task of each text.
    package private(set) var fields: [TaskFields] = []
    private var examples: [(task: TaskID, group: String, imported: Split?)] = []
    private let request: FreezeRequest
    private let tasks: SettledTasks
    private let previous: [String: Split]
    private let ties: [[String]]

    init(of request: FreezeRequest, in db: VersionStore.Transaction) throws(StoreError) {
        self.request = request
        let project = try db.project(request.project)
        form = project.form
        tasks = try SettledTasks(
            of: project, matching: request.filter?.filter, includingGold: request.includesGold,
            in: db)
        previous = try db.ancestry(of: request, groups: Set(tasks.groups.keys)).splits
        ties = try db.tiedGroups(in: request.project)
        let rows = try db.query(tasks.ids) {
            """
            SELECT t.id, \(SettledTasks.group), \(ImportedSplit.columns), c.metadata, c.text, \(TextPair.columns)
            FROM task t JOIN chunk c ON c.id = t.chunk JOIN source s ON s.id = c.source
            WHERE t.id IN \($0) AND c.text IS NOT NULL ORDER BY t.id
            """
        }
        for var row in rows {
            examples.append(try (row.next(), row.next(), ImportedSplit(row: &row).split))
            let metadata: String? = try row.next()
            let (text, pair): (String, TextPair?) = try (row.next(), row.next())
            fields.append(TaskFields(of: form, text: text, metadata: metadata, pair: pair))
            texts.append([text, pair?.a, pair?.b].compactMap { $0 }.joined(separator: "\n"))
        }
    }

    package var hasOnlyRecordings: Bool { texts.isEmpty && tasks.count > 0 }

    /// The texts of each split that would have any, if these sets of texts were tied too. Texts are given by index.
    package func splits(tying sets: [[Int]]) -> [[Int]] {
        let plan = SplitPlan(
            tasks, request, previous: previous, ties: ties + sets.map { $0.map { examples[$0].group } })
        let members = Dictionary(grouping: examples.indices) {
            plan.split(in: examples[$0].group, imported: examples[$0].imported)
        }
        return Split.allCases.compactMap { members[$0] }
    }

    /// The sets of texts that neither a group nor a stored tie connects.
    package func unconnected(_ sets: [[Int]]) -> [[Int]] {
        let leaders = GroupSplit.leaders(of: ties)
        return sets.filter { set in Set(set.map { leaders[examples[$0].group] ?? examples[$0].group }).count > 1 }
    }

    package func tasks(of set: [Int]) -> Set<TaskID> { Set(set.map { examples[$0].task }) }
}
