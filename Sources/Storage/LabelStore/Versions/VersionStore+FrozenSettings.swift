import QuorumCore
package import ServiceRecords

extension VersionStore {
    /// Returns a version's project with the name, guidelines, labels and settings that it had when the version was
    /// frozen.
    package func project(of version: VersionID) async throws(StoreError) -> Project {
        try await read { (db) throws(StoreError) in
            let row = try db.one(
                "SELECT \(Project.columns), p.votes_on_marks FROM version_project p WHERE p.version = $1", version,
                or: StoreError(.notFound, "There is no version \(version)."))
            let labels: [String] = try db.fetchAll(
                "SELECT label FROM version_label WHERE version = $1 ORDER BY ordinal", version)
            return try row.decode { (row) throws(StoreError) in
                var project = try Project(row: &row, frozenLabels: labels, in: db)
                project.policy.votesOnMarks = try row.next()
                return project
            }
        }
    }
}

/// A copy of a project's settings to store with a version.
struct FrozenSettings: Sendable {
    /// The project's row: one value for each column name in `Project.settings`.
    let values: [SQLValue]
    let labels: [String]
}

extension VersionStore.Transaction {
    func settings(of project: Project) throws(StoreError) -> FrozenSettings {
        let row = try one("SELECT \(Project.columns) FROM project p WHERE p.id = $1", project.id)
        // The frozen form also lists the retired labels that are still in use.
        let values = zip(Project.settings, row.values).map { $0 == "form" ? project.form.storedJSON.sql : $1 }
        return FrozenSettings(values: values, labels: project.labels)
    }

    func insert(_ settings: FrozenSettings, of version: VersionID) throws(StoreError) {
        try insert(
            [[version.sql, true.sql] + settings.values], into: "version_project",
            ["version", "votes_on_marks"] + Project.settings)
        try insert(
            settings.labels.enumerated().map { [version.sql, $0.sql, $1.sql] }, into: "version_label",
            ["version", "ordinal", "label"])
    }
}
