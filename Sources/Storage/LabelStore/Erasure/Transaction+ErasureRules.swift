internal import QuorumCore
internal import ServiceRecords

/// Carries out the declaration in `DeclaredTable.all`.
extension RuleApplying {
    /// Runs all rules of a scope, and has the database's unused space overwritten afterwards.
    ///
    /// - Parameter name: The speaker's name, for the scope `speaker`.
    /// - Returns: The number of redacted audit events.
    @discardableResult
    func applyRules(
        of scope: ErasureScope, to subject: any SQLConvertible, named name: String? = nil, at: Timestamp
    ) throws(StoreError) -> Int {
        let arguments: [any SQLConvertible] = [subject, name?.sql ?? at.sql]
        var redacted = 0
        for table in DeclaredTable.all {
            for rule in table.rules where rule.scope == scope {
                let rows = rule.rows(dialect)
                switch rule.effect {
                case .delete: try runRule("DELETE FROM \(table.name) WHERE \(rows)", arguments)
                case .set(let values): try runRule("UPDATE \(table.name) SET \(values) WHERE \(rows)", arguments)
                case .dropComments(let column, let id):
                    for row in try runRule(rows, arguments) {
                        let (key, answer, form) = try row.decode(Int64.self, String.self, String.self)
                        guard let bare = try Form.stored(form)?.withoutComments(answer), bare != answer else {
                            continue
                        }
                        try run(
                            "UPDATE \(table.name) SET \(column) = $3 WHERE \(id) = $1 AND \(column) = $2", key, answer,
                            bare)
                    }
                case .redactEvents(let actions):
                    for subject in try runRule(rows, arguments).decodeAll(String.self) {
                        redacted += try redactEvents(actions, of: subject, at: at)
                    }
                }
            }
        }
        // Retention erases results often, and leaves the rows that they were made from.
        if scope != .results { try scheduleScrub() }
        return redacted
    }

    /// Runs a statement with those of the arguments that it has a placeholder for.
    @discardableResult
    fileprivate func runRule(_ sql: String, _ arguments: [any SQLConvertible]) throws(StoreError) -> [Row] {
        try query(sql, arguments.enumerated().filter { sql.contains("$\($0.offset + 1)") }.map(\.element))
    }
}

extension ErasureStore.Transaction {
    /// Takes a person's name out of the rows that stay. Call it before their own rows are deleted.
    ///
    /// - Returns: The revocations that repeat this on a restored database.
    @discardableResult
    func redactMentions(
        of name: PersonName, _ person: Mention.Person, _ subject: any SQLConvertible, at: Timestamp
    ) throws(StoreError) -> [Revocation] {
        var revocations: [Revocation] = []
        for table in DeclaredTable.all {
            for mention in table.mentions {
                guard let rows = mention.rows(dialect)[person] else { continue }
                let columns = mention.columns.joined(separator: ", ")
                for var row in try runRule(
                    "SELECT id, created_at, \(columns) FROM \(table.name) WHERE \(rows)", [subject, name.text])
                {
                    let id = try row.next(Int64.self)
                    let createdAt = try row.next(Timestamp.self)
                    let texts = row.values.dropFirst(2).compactMap(\.stringValue)
                    // In a stored message, a name may be escaped.
                    let messages = texts.flatMap { $0.split(separator: "\n") }.map { Message(stored: String($0)).text }
                    guard (texts + messages).contains(where: name.occurs) else { continue }
                    try redact(mention, in: table.name, id: id, at: at)
                    revocations.append(Revocation(.name, id, createdAt: createdAt, [table.name, mention.columns[0]]))
                }
            }
        }
        return revocations
    }

    /// - Returns: Whether the database has the row.
    func replayMention(_ revocation: Revocation, at: Timestamp) throws(StoreError) -> Bool {
        guard let table = DeclaredTable.all.first(where: { $0.name == revocation.details.first }),
            let mention = table.mentions.first(where: { $0.columns.first == revocation.details.last })
        else { throw StoreError(.invalid, "The revocation log is from a newer version of Quorum; use that version.") }
        let isFound = try exists(
            "SELECT 1 FROM \(table.name) WHERE id = $1 AND created_at = $2", revocation.id, revocation.createdAt)
        guard isFound else { return false }
        try redact(mention, in: table.name, id: revocation.id, at: at)
        try scheduleScrub()
        return true
    }

    /// Schedules a version's reports and exports for deletion, and fails the jobs that are producing them.
    func removeResults(of version: VersionID, at: Timestamp) throws(StoreError) {
        // Queued jobs with options fail too, because their options are cleared.
        for row in try all(
            """
            SELECT id FROM job
            WHERE version = $1 AND (state = 'running' OR (state = 'queued' AND options IS NOT NULL))
            """, version)
        {
            try endJob(row.decode(), as: .failed, because: nil, at: at)
        }
        try applyRules(of: .results, to: version, at: at)
        for row in try all("SELECT digest FROM version WHERE id = $1 AND unfinished = 0", version) {
            try scheduleDeletion(of: .result(row.decode()))
        }
    }

    func removeResults(withExamplesOf source: SourceID, at: Timestamp) throws(StoreError) {
        for row in try all(
            """
            SELECT DISTINCT e.version FROM chunk c JOIN task t ON t.chunk = c.id
            JOIN version_example e ON e.task = t.id WHERE c.source = $1
            """, source)
        {
            try removeResults(of: row.decode(), at: at)
        }
    }

    /// Removes a version's results, and what people wrote when they froze and exported it.
    func clearVersion(_ version: VersionID, at: Timestamp) throws(StoreError) {
        try removeResults(of: version, at: at)
        try applyRules(of: .version, to: version, at: at)
    }

    private func redact(_ mention: Mention, in table: String, id: Int64, at: Timestamp) throws(StoreError) {
        switch mention.effect {
        case .set(let values): try runRule("UPDATE \(table) SET \(values) WHERE id = $1", [id, at])
        case .clearVersion(let column):
            try clearVersion(one("SELECT \(column) FROM \(table) WHERE id = $1", id).decode(), at: at)
        case .renameFile:
            let name: String = try fetchOne("SELECT filename FROM \(table) WHERE id = $1", id)
            try run("UPDATE \(table) SET filename = $2 WHERE id = $1", id, "erased-\(id)" + name.fileExtension)
            guard table == "source" else { return }
            try scheduleDeletion(of: .manifests("\(id)"))
            // Exports have the name in each example's ID and lineage.
            try removeResults(withExamplesOf: SourceID(id), at: at)
            try redactEvents(["source.failed"], of: "source \(id)", at: at)
            audit("source.renamed", "source \(id)", by: nil, at: at)
        }
    }
}

extension String {
    /// A file name's extension with its dot, such as `.csv` or `.csv.gz`; empty if it has none.
    fileprivate var fileExtension: String {
        let parts = split(separator: ".").dropFirst()
        let isCompressed = FileExtensions.compressions.contains(parts.last?.lowercased() ?? "")
        return parts.suffix(isCompressed ? 2 : 1).filter { $0.count <= 7 }.map { ".\($0)" }.joined()
    }
}
