import Foundation
import QuorumCore
import ServiceRecords
import Testing

@testable import LabelStore

@Suite("The schema that the migrations build")
struct SchemaTests {
    private static let updateCommand = "make generate"
    private static let header = """
        -- The current database schema, generated from the migrations in Sources/Storage/LabelStore/Migrations.
        -- Edit only the comment above each table, and regenerate the rest with: \(updateCommand)
        --
        -- This is the SQLite dialect. PostgreSQL has BIGINT for INTEGER, DOUBLE PRECISION for REAL and identity columns
        -- for AUTOINCREMENT. Timestamps are milliseconds since 1970, and Booleans are 0 or 1.

        """

    @Test("docs/schema.sql is up to date, and says what each table is for")
    func documentIsCurrent() async throws {
        let file = URL(filePath: #filePath).appending(path: "../../../../../docs/schema.sql").standardized
        try await Database.sqlite.withStore { store in
            let statements = try await store.audit.read { (db) throws(StoreError) in
                try db.all(
                    """
                    SELECT sql FROM sqlite_schema WHERE name NOT LIKE 'sqlite_%' ORDER BY tbl_name, type DESC, name
                    """
                ).decodeAll(String.self)
            }
            let purposes = Dictionary(
                uniqueKeysWithValues: try String(contentsOf: file, encoding: .utf8)
                    .matches(of: /\n-- (.+)\nCREATE TABLE (\w+)/).map { ($0.2, $0.1) })
            var generated = Self.header
            for statement in statements.map(Self.formatted) {
                if let table = statement.firstMatch(of: /CREATE TABLE (\w+)/)?.1 {
                    #expect(purposes[table] != nil, "Say in a comment above CREATE TABLE \(table) what it is for.")
                    generated += purposes[table].map { "\n-- \($0)" } ?? ""
                }
                generated += statement
            }
            if ProcessInfo.processInfo.environment["QUORUM_UPDATE_SCHEMA"] != nil {
                try generated.write(to: file, atomically: true, encoding: .utf8)
            }
            let committed = try String(contentsOf: file, encoding: .utf8)
            let changedLines = Array(
                generated.split(separator: "\n").difference(from: committed.split(separator: "\n")))
            #expect(changedLines.isEmpty, "docs/schema.sql is out of date. Run: \(Self.updateCommand)")
        }
    }

    @Test("The constraints on projects accept every task kind", arguments: Database.available)
    func everyKindIsAccepted(database: Database) async throws {
        try await database.withStore { store in
            let now = Timestamp(milliseconds: 0)
            let admin = try await store.accounts.createFirstAdmin(name: "admin", passwordHash: "hash", at: now)
            for kind in TaskKind.allCases {
                for match in kind.matches {
                    let project = NewProject(
                        name: "\(kind) by \(match)", kind: kind, guidelines: "", labels: [],
                        policy: try QuorumPolicy(agree: 2, max: 3, match: match), chunking: .default)
                    await #expect(throws: Never.self, "\(project.name) needs a migration that allows it.") {
                        try await store.projects.createProject(project, by: admin.id, at: now)
                    }
                }
            }
        }
    }

    /// Puts each column and constraint of a table on its own line. SQLite appends added columns to the last line.
    private static func formatted(_ statement: String) -> String {
        let sql = statement.split(whereSeparator: \.isWhitespace).joined(separator: " ")
            .replacing("\"", with: "").replacing("( ", with: "(").replacing(" )", with: ")").replacing(" ,", with: ",")
        guard sql.hasPrefix("CREATE TABLE") else { return sql + ";\n" }
        var result = "\n"
        var depth = 0
        for character in sql {
            if character == "(" { depth += 1 }
            switch (character, depth) {
            case ("(", 1): result += "(\n    "
            case (" ", 1) where result.last == ",": result += "\n    "
            case (")", 1): result += "\n)"
            default: result.append(character)
            }
            if character == ")" { depth -= 1 }
        }
        return result + ";\n"
    }
}
