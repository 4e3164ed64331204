internal import QuorumCore
internal import ServiceRecords

/// What a freeze had to leave out or could not promise. Versions of earlier releases have none.
package struct VersionCaveats: Sendable {
    /// The number of rows that were left out because a model labeled them and they belong to validation or test.
    package internal(set) var omittedModelLabels = 0
    /// The drawn tasks that are not in validation and test.
    package internal(set) var sampleGaps: [SampleGap] = []
    /// Whether near duplicates are in different splits, because they connect too many groups.
    package internal(set) var dividesDuplicates = false
    /// The accepted offers whose bounds no longer held, in order.
    var lostBounds: [OfferID] = []
}

extension VersionStore.Transaction {
    func insert(_ caveats: VersionCaveats, of version: VersionID) throws(StoreError) {
        try run(
            "UPDATE version SET omitted_model_labels = $2, divides_duplicates = $3 WHERE id = $1", version,
            caveats.omittedModelLabels, caveats.dividesDuplicates)
        let gaps = caveats.sampleGaps.enumerated().map { ordinal, gap -> [SQLValue] in
            let tasks = gap.tasks.map(\.description).joined(separator: " ")
            return [version.sql, ordinal.sql, gap.reason.rawValue.sql, gap.count.sql, tasks.sql]
        }
        try insert(gaps, into: "version_sample_gap", ["version", "ordinal", "reason", "tasks", "first_tasks"])
        try insert(caveats.lostBounds.map { [version.sql, $0.sql] }, into: "version_lost_bound", ["version", "offer"])
    }

    func caveats(in project: ProjectID) throws(StoreError) -> [VersionID: VersionCaveats] {
        var found: [VersionID: VersionCaveats] = [:]
        for var row in try all(
            "SELECT id, omitted_model_labels, divides_duplicates FROM version WHERE project = $1", project)
        {
            let version: VersionID = try row.next()
            found[version] = try VersionCaveats(omittedModelLabels: row.next(), dividesDuplicates: row.next())
        }
        for row in try all(
            """
            SELECT v.id, g.reason, g.tasks, g.first_tasks FROM version v JOIN version_sample_gap g ON g.version = v.id
            WHERE v.project = $1 ORDER BY g.ordinal
            """, project)
        {
            let (version, reason, count, ids) = try row.decode(
                VersionID.self, SampleGap.Reason.self, Int.self, String.self)
            let tasks = ids.split(separator: " ").compactMap { Int64($0) }.map { TaskID($0) }
            found[version]?.sampleGaps.append(SampleGap(reason: reason, count: count, tasks: tasks))
        }
        for row in try all(
            """
            SELECT v.id, b.offer FROM version v JOIN version_lost_bound b ON b.version = v.id
            WHERE v.project = $1 ORDER BY b.offer
            """, project)
        {
            let (version, offer) = try row.decode(VersionID.self, OfferID.self)
            found[version]?.lostBounds.append(offer)
        }
        return found
    }
}
