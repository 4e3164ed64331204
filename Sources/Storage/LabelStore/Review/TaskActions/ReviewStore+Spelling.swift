internal import Consensus
package import QuorumCore
package import ServiceRecords

/// What replacing a spelling in all of a project's transcripts would do.
package struct SpellingPreview: Sendable {
    package struct Example: Sendable {
        package let task: TaskID
        package let before: String
        package let after: String
    }

    static let maxExamples = 20

    /// The number of tasks that would change.
    package fileprivate(set) var changed = 0
    /// The number of tasks that have the spelling and would keep it.
    package fileprivate(set) var unchanged: [TaskAction.Reason: Int] = [:]
    package fileprivate(set) var examples: [Example] = []
}

/// A task whose label has the spelling that is to be replaced.
struct SpellingMatch: Sendable {
    let task: TaskID
    fileprivate let label: String
    fileprivate let obstacle: TaskAction.Reason?
}

extension ReviewStore {
    /// - Throws: `.invalid` if the project has no transcripts.
    /// - Complexity: O(*n*) in the length of the project's labels.
    package func preview(
        _ change: SpellingChange, in id: ProjectID, for viewer: Viewer
    ) async throws(StoreError) -> SpellingPreview {
        let project = try await read { (db) throws(StoreError) in try db.project(id) }
        try project.checkHasTranscripts()
        var preview = SpellingPreview()
        try await forEachPage(of: TaskFilter(), in: project) { (tasks) throws(StoreError) in
            for match in try await matches(of: change, among: tasks, in: project) {
                preview.add(match, of: change, in: project.form)
            }
        }
        try await recordViewing(of: preview.examples.map(\.task), by: viewer)
        return preview
    }

    /// Leaves out gold tasks, whose labels are secret.
    func matches(
        of change: SpellingChange, among tasks: [TaskID], in project: Project
    ) async throws(StoreError) -> [SpellingMatch] {
        let labeled = try await read { (db) throws(StoreError) in
            try db.query(tasks) {
                """
                SELECT t.id, d.label, d.method, CASE WHEN \(Privacy.isWithheld) THEN 1 ELSE 0 END
                FROM task t JOIN consensus d ON d.task = t.id
                WHERE t.id IN \($0) AND \(TaskQuery.isNotGoldLabel) ORDER BY t.id
                """
            }.decodeAll { (row) throws(StoreError) in
                try SpellingMatch(
                    task: row.next(), label: row.next(),
                    obstacle: SpellingChange.obstacle(method: row.next(), isWithheld: row.next()))
            }
        }
        return labeled.filter { change.applied(toLabel: $0.label, of: project.form) != nil }
    }
}

extension SpellingChange {
    /// Why a label that was decided by this method must keep its spelling, if it must.
    static func obstacle(method: String, isWithheld: Bool) -> TaskAction.Reason? {
        if isWithheld { return .withheld }
        return method == ConsensusLabel.predicted ? .labeledByModel : nil
    }
}

extension SpellingPreview {
    fileprivate mutating func add(_ match: SpellingMatch, of change: SpellingChange, in form: Form) {
        if let reason = match.obstacle {
            unchanged[reason, default: 0] += 1
            return
        }
        changed += 1
        guard examples.count < Self.maxExamples else { return }
        let values = form.values(in: match.label)
        let transcripts: [String?] = form.transcriptQuestions.flatMap { values[$0] }
        if let text = transcripts.compactMap({ $0 }).first(where: { change.applied(to: $0) != $0 }) {
            examples.append(Example(task: match.task, before: text, after: change.applied(to: text)))
        }
    }
}

extension Project {
    func checkHasTranscripts() throws(StoreError) {
        guard form.transcriptQuestions.isEmpty else { return }
        throw StoreError(.invalid, "This project has no transcripts in which to replace a spelling.", field: "spelling")
    }
}
