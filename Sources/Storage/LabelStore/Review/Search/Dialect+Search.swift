/// The JSON and text functions that searching needs.
extension Dialect {
    var isSQLite: Bool { hasSingleWriter }

    /// The imported columns of `chunk c` as JSON. PostgreSQL's `JSONB` would refuse the whole row for one number that
    /// is out of range.
    var metadata: String { isSQLite ? Self.metadataText : "CAST(\(Self.metadataText) AS JSON)" }

    /// `c.metadata` without escaped NUL characters, which PostgreSQL cannot parse and at which SQLite ends a text.
    /// Escaped backslashes are spelled otherwise first, because `u0000` may follow one.
    static let metadataText = #"""
        CASE WHEN c.metadata LIKE '%u0000%' THEN REPLACE(REPLACE(c.metadata, '\\', '\u005c'), '\u0000', '\ufffd')
        ELSE c.metadata END
        """#

    /// A table with a `key` and a `value` for each imported column of `chunk c`.
    var metadataMembers: String { "json_each(\(metadata))" }

    /// The value of an imported column of `chunk c`, as text.
    func importedValue(of column: String) -> String { member(column, of: metadata) }

    /// A member of a JSON object, as text.
    func member(_ name: String, of object: String) -> String {
        guard isSQLite else { return "(\(object) ->> CAST(\(name) AS TEXT))" }
        return """
            (SELECT CASE WHEN j.type IN ('true', 'false') THEN j.type ELSE CAST(j.value AS TEXT) END
             FROM json_each(\(object)) j WHERE j.key = \(name))
            """
    }

    /// The texts, list items and chat turns in some members of a JSON object, one on each line.
    func texts(in names: [String], of object: String) -> String {
        let isNamed = "m.key IN (\(names.joined(separator: ", ")))"
        guard isSQLite else {
            return """
                (SELECT string_agg(CASE jsonb_typeof(v) WHEN 'object' THEN v ->> 'content' ELSE v #>> '{}' END, chr(10))
                 FROM json_each(\(object)) m, jsonb_path_query(CAST(m.value AS JSONB), 'lax $[*][*]') v WHERE \(isNamed))
                """
        }
        return """
            (SELECT group_concat(j.atom, char(10))
             FROM json_each(\(object)) m, json_tree(CASE m.type WHEN 'array' THEN m.value ELSE json_quote(m.value) END) j
             WHERE \(isNamed) AND (typeof(j.key) <> 'text' OR j.key = 'content'))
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
