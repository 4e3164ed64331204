package import QuorumCore
package import ServiceRecords

extension AccountStore {
    package func hasUsers() async throws(StoreError) -> Bool {
        try await readExists("SELECT 1 FROM account LIMIT 1")
    }

    /// - Throws: `.conflict` if any user exists.
    package func createFirstAdmin(name: String, passwordHash: String, at: Timestamp) async throws(StoreError) -> User {
        try await write { (db) throws(StoreError) in
            // Lock the audit head, or two concurrent setups would both find no users.
            _ = try db.one("SELECT sequence FROM audit_head WHERE one = 1 \(db.dialect.forUpdate)")
            guard try !db.exists("SELECT 1 FROM account LIMIT 1") else {
                throw StoreError(.conflict, "An admin already exists; log in, or ask them for an account.")
            }
            return try db.insertUser(name: name, passwordHash: passwordHash, role: .admin, by: nil, at: at)
        }
    }

    /// Creates a user. If an import left a placeholder account with this name, the user takes it over.
    ///
    /// - Parameter projects: The user's initial memberships.
    /// - Throws: `.conflict` if the name is taken (ignoring case), or `.notFound` for an unknown project.
    package func createUser(
        name: String, passwordHash: String, role: ServiceRole, in projects: [ProjectID: ProjectRole] = [:],
        by admin: UserID, at: Timestamp
    ) async throws(StoreError) -> User {
        try await write { (db) throws(StoreError) in
            for project in projects.keys { _ = try db.project(project) }
            let claimed = try db.claimUser(name: name, passwordHash: passwordHash, role: role, by: admin, at: at)
            let user =
                if let claimed { claimed } else {
                    try db.insertUser(name: name, passwordHash: passwordHash, role: role, by: admin, at: at)
                }
            for (project, role) in projects.sorted(by: { $0.key < $1.key }) {
                try db.addMember(user.id, to: project, as: role, by: admin, at: at)
            }
            return user
        }
    }

    package func userNames() async throws(StoreError) -> UserNames {
        try await read { (db) throws(StoreError) in
            try UserNames(db.all("SELECT id, name FROM account").decodeDictionary())
        }
    }

    package func users() async throws(StoreError) -> [User] {
        try await readAll("SELECT \(User.columns) FROM account a ORDER BY a.id")
    }

    /// Returns the user with this name and their password hash, or nil if there is no such user.
    package func credentials(of name: String) async throws(StoreError) -> (user: User, passwordHash: String)? {
        try await read { (db) throws(StoreError) in
            try db.first(
                "SELECT \(User.columns), a.password_hash FROM account a WHERE a.name_key = $1", name.lowercased())?
                .decode(User.self, String.self)
        }
    }
}

extension AccountStore.Transaction {
    /// Takes over the placeholder account with this name. Returns nil if there is none.
    fileprivate func claimUser(
        name: String, passwordHash: String, role: ServiceRole, by admin: UserID, at: Timestamp
    ) throws(StoreError) -> User? {
        let row = try first(
            """
            UPDATE account SET name = $2, password_hash = $3, role = $4
            WHERE name_key = $1 AND password_hash = '' RETURNING id, created_at
            """, name.lowercased(), name, passwordHash, role.rawValue)
        guard let row else { return nil }
        let (id, createdAt) = try row.decode(UserID.self, Timestamp.self)
        let user = User(id: id, name: name, role: role, createdAt: createdAt)
        audit("user.claimed", "user \(user.id)", detail: role.rawValue, by: admin, at: at)
        return user
    }

    /// - Parameter actor: nil if users create their own account.
    func insertUser(
        name: String, passwordHash: String, role: ServiceRole, by actor: UserID?, at: Timestamp
    ) throws(StoreError) -> User {
        let key = name.lowercased()
        guard try !exists("SELECT 1 FROM account WHERE name_key = $1", key) else {
            throw StoreError(.conflict, "The user name \"\(name)\" is already taken; choose another name.")
        }
        let id: UserID = try fetchOne(
            """
            INSERT INTO account (name, name_key, password_hash, role, created_at) VALUES ($1, $2, $3, $4, $5)
            RETURNING id
            """, name, key, passwordHash, role.rawValue, at)
        audit("user.created", "user \(id)", detail: role.rawValue, by: actor ?? id, at: at)
        return User(id: id, name: name, role: role, createdAt: at)
    }
}

extension User: RowRecord {
    /// Columns of `account a`.
    static let columns: ColumnList = "a.id, a.name, a.role, a.created_at"

    init(row: inout Row) throws(StoreError) {
        try self.init(id: row.next(), name: row.next(), role: row.next(), createdAt: row.next())
    }
}
