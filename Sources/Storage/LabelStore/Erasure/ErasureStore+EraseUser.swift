package import QuorumCore
import ServiceRecords

/// The result of erasing a user.
package struct UserErasure: Sendable, Hashable {
    package let user: UserID
    /// The number of audit events whose details named the user.
    package let events: Int
    /// The number of answers that remain under the user's ID.
    package let answers: Int
    /// The number of files that the user has uploaded for captions, which go.
    package let captions: Int
}

extension ErasureStore {
    /// Reports what erasing a user would delete and keep, without changing anything.
    ///
    /// - Throws: `.notFound` if there is no such user.
    package func previewErasure(ofUser name: String) async throws(StoreError) -> UserErasure {
        try await read { (db) throws(StoreError) in
            let user = try db.user(named: name)
            return UserErasure(
                user: user, events: try db.redactableEvents(["user.created"], of: "user \(user)").count,
                answers: try db.answerCount(of: user), captions: try db.captionJobs(uploadedBy: user).count)
        }
    }

    /// Erases who a user is and what they wrote about tasks, as `DeclaredTable.all` says. Their answers remain under
    /// their ID because labels depend on them.
    ///
    /// - Throws: `.notFound` if there is no such user, or `.conflict` for the last admin who can log in.
    package func erase(userNamed name: String, at: Timestamp) async throws(StoreError) -> UserErasure {
        try await revoke { (db) throws(StoreError) in
            let user = try db.user(named: name)
            try db.requireAdmin(besides: user)
            try db.recordRevocations([db.revocation(.account, of: user)], at: at)
            return try db.erase(user, at: at)
        }
    }
}

extension ErasureStore.Transaction {
    func erase(_ user: UserID, at: Timestamp) throws(StoreError) -> UserErasure {
        for row in try all("SELECT id FROM assignment WHERE annotator = $1 AND state = 'live'", user) {
            try release(row.decode(), of: user, as: .expired, at: at)
        }
        let name: String = try fetchOne("SELECT name FROM account WHERE id = $1", user)
        try redactMentions(of: PersonName(name), .user, user, at: at)
        try removeResults(withCommentsOf: user, at: at)
        try removeResults(withReasonsOf: user, at: at)
        let captions = try removeCaptions(captionJobs(uploadedBy: user), as: .erased, by: nil, at: at).count
        let redacted = try applyRules(of: .user, to: user, at: at)
        audit("user.erased", "user \(user)", by: nil, at: at)
        return UserErasure(user: user, events: redacted, answers: try answerCount(of: user), captions: captions)
    }

    /// A version's exports have the comments in its votes.
    private func removeResults(withCommentsOf user: UserID, at: Timestamp) throws(StoreError) {
        for row in try all(
            """
            SELECT p.version, p.form FROM version_project p WHERE p.form IS NOT NULL AND EXISTS (
                SELECT 1 FROM version_vote o JOIN annotation a ON a.id = o.annotation
                WHERE o.version = p.version AND a.annotator = $1)
            """, user)
        {
            let (version, form) = try row.decode(VersionID.self, String.self)
            if try Form.stored(form)?.hasComments == true { try removeResults(of: version, at: at) }
        }
    }

    /// A version's reports, exports and jobs quote the reasons for which its problems were accepted.
    private func removeResults(withReasonsOf user: UserID, at: Timestamp) throws(StoreError) {
        let versions: [VersionID] = try fetchAll(
            """
            SELECT version FROM accepted_problem WHERE created_by = $1
            UNION SELECT j.version FROM job j WHERE \(StoredExport.wasAccepted(by: "$1"))
            """, user)
        for version in versions { try removeResults(of: version, at: at) }
    }

    fileprivate func captionJobs(uploadedBy user: UserID) throws(StoreError) -> [JobID] {
        try fetchAll("SELECT job FROM caption_file WHERE uploader = $1 ORDER BY job", user)
    }

    func user(named name: String) throws(StoreError) -> UserID {
        try fetchOne(
            "SELECT id FROM account WHERE name_key = $1", name.lowercased(),
            or: StoreError(.notFound, "There is no user named \"\(name)\"."))
    }

    fileprivate func answerCount(of user: UserID) throws(StoreError) -> Int {
        try fetchOne("SELECT COUNT(*) FROM annotation WHERE annotator = $1", user)
    }
}
