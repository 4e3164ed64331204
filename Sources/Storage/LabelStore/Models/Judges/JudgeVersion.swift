package import QuorumCore
package import ServiceRecords

/// One set of instructions of a judge. Each version stores its predictions under a name of its own.
package struct JudgeVersion: Sendable, Hashable {
    /// The connected model's name, with any version that the manager gave it: `grader` or `grader@2026`.
    package let judge: String
    /// Counts the judge's versions from 1.
    package let number: Int
    /// The name of the version's predictions: `judge` for the first version, and then such as `grader#2`.
    package let model: String
    package let instructions: JudgeInstructions
    /// When a run first used the instructions.
    package let createdAt: Timestamp
}

extension JudgeVersion: RowRecord {
    /// Columns of `judge_version j`.
    static let columns: ColumnList = """
        j.judge, j.number, j.model, j.prompt, j.guidelines, j.instructions, j.fields, j.created_at
        """

    init(row: inout Row) throws(StoreError) {
        try self.init(
            judge: row.next(), number: row.next(), model: row.next(),
            instructions: JudgeInstructions(
                prompt: row.next(), guidelines: row.next(), systemMessage: row.next(), fields: row.next()),
            createdAt: row.next())
    }
}

extension ModelStore {
    /// Returns the versions of all judges that have run in the project, newest first.
    package func judgeVersions(of project: ProjectID) async throws(StoreError) -> [JudgeVersion] {
        try await read { (db) throws(StoreError) in try db.judgeVersions(of: project) }
    }
}

extension StoreTransaction {
    /// Returns the versions of all judges that have run in the project, newest first.
    func judgeVersions(of project: ProjectID) throws(StoreError) -> [JudgeVersion] {
        try all("SELECT \(JudgeVersion.columns) FROM judge_version j WHERE j.project = $1 ORDER BY j.id DESC", project)
            .decodeAll()
    }

    /// Returns the version whose predictions have this name, or nil for a model that is no judge of the project.
    func judgeVersion(named model: String, in project: ProjectID) throws(StoreError) -> JudgeVersion? {
        try fetchFirst(
            "SELECT \(JudgeVersion.columns) FROM judge_version j WHERE j.project = $1 AND j.model = $2", project, model)
    }
}
