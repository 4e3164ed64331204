extension Schema {
    /// Counts the contested tasks that a version leaves out.
    static func v71ContestedCount(_ dialect: Dialect) -> [String] {
        ["ALTER TABLE version ADD COLUMN contested \(dialect.integer) NOT NULL DEFAULT 0"]
    }
}
