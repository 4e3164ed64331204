internal import QuorumCore
internal import ServiceRecords

/// Settings that consecutive answers in one SQLite transaction read only once.
///
/// They cannot be out of date. No other connection or process can write during the transaction, and they are forgotten
/// at its end and after every write that has not joined in.
final class SharedSettings {
    /// What most projects do not have, and an answer never adds.
    enum Feature: String {
        case webhooks = "webhook"
        case allocations = "allocation"
        case returnedAnswers = "answer_return"
    }

    private var isJoined = false
    private var projects: [ProjectID: Project] = [:]
    private var features: [ProjectID: [Feature: Bool]] = [:]

    /// Declares that the current write changes no project's settings and adds no `Feature`.
    func join() { isJoined = true }

    func endWrite() {
        if !isJoined { forget() }
        isJoined = false
    }

    func forget() {
        projects = [:]
        features = [:]
    }

    func project(_ id: ProjectID, read: () throws(StoreError) -> Project) throws(StoreError) -> Project {
        if isJoined, let known = projects[id] { return known }
        let project = try read()
        if isJoined { projects[id] = project }
        return project
    }

    fileprivate func rulesOut(_ feature: Feature, in project: ProjectID, _ db: some Connection) throws(StoreError)
        -> Bool
    {
        guard isJoined else { return false }
        if let isUsed = features[project]?[feature] { return !isUsed }
        let condition = feature == .returnedAnswers ? " AND closed_at IS NULL" : ""
        let isUsed = try db.exists("SELECT 1 FROM \(feature.rawValue) WHERE project = $1\(condition) LIMIT 1", project)
        features[project, default: [:]][feature] = isUsed
        return !isUsed
    }
}

extension Connection {
    var sharedSettings: SharedSettings? { nil }

    /// False only if the project is known to be without the feature.
    func mayHave(_ feature: SharedSettings.Feature, in project: ProjectID) throws(StoreError) -> Bool {
        try sharedSettings?.rulesOut(feature, in: project, self) != true
    }
}
