/// The JSON and text functions that searching needs.
extension Dialect {
    var isSQLite: Bool { hasSingleWriter }

    /// The imported columns of `chunk c` as JSON. PostgreSQL cannot parse an escaped NUL character, and its `JSONB`
    /// would refuse the whole row for one number that is out of range.
    var metadata: String { isSQLite ? "c.metadata" : #"CAST(REPLACE(c.metadata, '\u0000', '\ufffd') AS JSON)"# }

    /// A table with a `key` and a `value` for each imported column of `chunk c`.
    var metadataMembers: String { "json_each(\(metadata))" }

    /// The value of an imported column of `chunk c`, as text.
    func importedValue(of column: String) -> String {
        guard isSQLite else { return "(\(metadata) ->> CAST(\(column) AS TEXT))" }
        return """
            (SELECT CASE WHEN j.type IN ('true', 'false') THEN j.type ELSE CAST(j.value AS TEXT) END
             FROM json_each(c.metadata) j WHERE j.key = \(column))
            """
    }

    /// The condition that the name of a member `m` of `metadataMembers` fits into PostgreSQL's indexes.
    var isListedColumn: String { "LENGTH(m.key) <= 500" }

    /// A sort value for a text: its beginning, without regard to the case of ASCII letters.
    func sortable(_ text: String) -> String {
        isSQLite ? "SUBSTR(\(text), 1, 64) COLLATE NOCASE" : #"LOWER(SUBSTR(\#(text), 1, 64) COLLATE "C")"#
    }

    /// The condition that a text contains another one exactly.
    func text(_ text: String, contains part: String) -> String {
        "\(isSQLite ? "INSTR" : "STRPOS")(\(text), \(part)) > 0"
    }
}
