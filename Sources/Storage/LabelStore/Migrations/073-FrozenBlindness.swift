extension Schema {
    /// Keeps whether a version's vote was blind, in case its author corrects it later.
    static func v73FrozenBlindness(_ dialect: Dialect) -> [String] {
        ["ALTER TABLE version_vote ADD COLUMN frozen_knew_others \(dialect.integer)"]
    }
}
