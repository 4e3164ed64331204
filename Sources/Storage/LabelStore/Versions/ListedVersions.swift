internal import QuorumCore
internal import ServiceRecords

/// Decides which versions count as the project's own.
///
/// A training learns from a *snapshot*: a version that can be read by its name, but is not listed. Whatever asks for the
/// latest or the first version, or for the splits of earlier ones, must look only at listed versions. Only the code that
/// keeps frozen rows unchanged, erases them or traces them looks at snapshots too.
enum ListedVersions {
    /// SQL condition: `version v` is listed.
    static let condition = "(v.unfinished = 0 AND v.is_snapshot = 0)"

    /// SQL that selects the IDs of the versions whose splits are in force in project `$1`: the latest version of all
    /// tasks, and the filtered ones since.
    ///
    /// - Parameter filter: A condition that `version v` must meet to be considered.
    static func current(where filter: String = "TRUE") -> String {
        let candidates = "FROM version v WHERE v.project = $1 AND \(condition) AND \(filter)"
        return
            "SELECT v.id \(candidates) AND v.id >= (SELECT COALESCE(MAX(v.id), 0) \(candidates) AND v.task_filter IS NULL)"
    }
}

extension VersionStore.Transaction {
    /// Returns the IDs of a project's listed versions.
    func listedVersions(in project: ProjectID) throws(StoreError) -> Set<VersionID> {
        let ids: [VersionID] = try fetchAll(
            "SELECT v.id FROM version v WHERE v.project = $1 AND \(ListedVersions.condition)", project)
        return Set(ids)
    }
}
