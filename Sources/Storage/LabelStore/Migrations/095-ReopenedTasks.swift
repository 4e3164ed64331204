extension Schema {
    /// Allows the action that reopens tasks. Each task records it as a request for 0 more votes.
    static func v95ReopenedTasks(_ db: any Connection) throws(StoreError) {
        let actions = "'discard', 'label', 'more_votes', 'serve_again', 'replace_spelling'"
        try replaceConstraint(
            "CHECK (action IN (\(actions)))", named: "task_action_action_check", of: "task_action",
            by: "CHECK (action IN (\(actions), 'reopen'))", db)
        let (old, new) = ("CHECK (votes > 0)", "CHECK (votes >= 0)")
        guard db.dialect.isSQLite else {
            return try replaceConstraint(old, named: "adjudication_votes_check", of: "adjudication", by: new, db)
        }
        // Creating `adjudication` anew would cascade to the rows that refer to it. All rows meet the weaker constraint, so
        // only the stored definition changes, as https://www.sqlite.org/lang_altertable.html#otheralter describes.
        let version: Int = try db.fetchOne("PRAGMA schema_version")
        _ = try db.queryOnce("PRAGMA writable_schema = ON", [])
        defer { _ = try? db.queryOnce("PRAGMA writable_schema = OFF", []) }
        _ = try db.queryOnce(
            "UPDATE sqlite_master SET sql = replace(sql, $1, $2) WHERE type = 'table' AND name = 'adjudication'",
            [old, new])
        _ = try db.queryOnce("PRAGMA schema_version = \(version + 1)", [])
    }
}
