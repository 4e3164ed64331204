internal import QuorumCore
internal import ServiceRecords

extension SourceStore.Transaction {
    /// Maps imported annotator names to accounts. Unknown names get placeholder accounts that cannot log in.
    ///
    /// - Parameter annotators: Annotator names with the rows in which they appear.
    /// - Throws: `.conflict` for an annotator whose answers cannot be imported.
    func accounts(
        of annotators: [(name: String, row: Int)], in project: ProjectID, _ counts: inout ImportCounts, at: Timestamp
    ) throws(StoreError) -> [String: UserID] {
        var accounts = try accounts(of: annotators, in: project)
        // Names that differ only in case share an account.
        var created: [String: UserID] = [:]
        for (name, _) in annotators where accounts[name] == nil {
            let key = name.lowercased()
            if let account = created[key] {
                accounts[name] = account
                continue
            }
            let account: UserID = try fetchOne(
                """
                INSERT INTO account (name, name_key, password_hash, role, created_at)
                VALUES ($1, $2, '', 'member', $3) RETURNING id
                """, name, key, at)
            created[key] = account
            accounts[name] = account
            counts.people += 1
        }
        return accounts
    }

    /// Maps imported annotator names to existing accounts.
    ///
    /// A real account must be a project member or an admin, so that answers cannot be attributed to outsiders.
    ///
    /// - Throws: `.conflict` if an account is not a member of the project, or is paused in it.
    func accounts(
        of annotators: [(name: String, row: Int)], in project: ProjectID
    ) throws(StoreError) -> [String: UserID] {
        var accounts: [String: UserID] = [:]
        var seen: Set<String> = []
        for (name, row) in annotators where seen.insert(name).inserted {
            // An empty password hash marks a placeholder account.
            guard
                let existing = try first(
                    """
                    SELECT a.id,
                        CASE WHEN a.password_hash = '' OR a.role = 'admin' OR m.account IS NOT NULL THEN 1 ELSE 0 END
                    FROM account a LEFT JOIN membership m ON m.account = a.id AND m.project = $2 WHERE a.name_key = $1
                    """, name.lowercased(), project)
            else { continue }
            let (account, isEligible) = try existing.decode(UserID.self, Bool.self)
            guard isEligible else {
                throw StoreError(
                    .conflict,
                    "\"\(name)\" is not a member of the project; add them, or map the name to another "
                        + "account (\(option: .user) NAME=ACCOUNT).", field: "annotator", row: row)
            }
            guard try !isPaused(account, in: project) else {
                throw StoreError(
                    .conflict,
                    "\"\(name)\" is paused in the project; resume them first, or leave their answers out.",
                    field: "annotator", row: row)
            }
            accounts[name] = account
        }
        return accounts
    }
}
