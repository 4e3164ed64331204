import Foundation
import LabelStore
import QuorumCore
import Subprocess
import TestSupport
import Testing

/// The databases to test: always SQLite, and PostgreSQL if `QUORUM_TEST_POSTGRES` holds its URL. `scripts/test.sh` sets
/// that variable.
enum Database: String, CaseIterable, Sendable, CustomTestStringConvertible {
    case sqlite, postgres

    static let available: [Database] = postgresURL == nil ? [.sqlite] : [.sqlite, .postgres]

    /// `make test` leaves the PostgreSQL case of these tests to the full run.
    static let variants: [Database] = isQuickRun ? [.sqlite] : available

    private static let postgresURL = ProcessInfo.processInfo.environment["QUORUM_TEST_POSTGRES"]

    var testDescription: String { rawValue }

    /// The contents of an SQLite file with the current schema and no data.
    private static let sqliteTemplate = Task<Data, any Error> {
        try await Database.sqlite.withLocation(migrated: false) { location -> Data in
            guard case .sqlite(let path) = location else { preconditionFailure("Expected an SQLite location.") }
            try await LabelStore.open(location).close(intoOneFile: true)
            return try Data(contentsOf: URL(filePath: path))
        }
    }

    /// The name of a PostgreSQL database with the current schema and no data. It is deleted with the test cluster.
    private static let postgresTemplate = Task<String, any Error> {
        let name = uniqueName()
        try await PostgresShell.run("CREATE DATABASE \(name)", at: postgresURL!)
        try await LabelStore.open(postgresLocation(name)).close()
        return name
    }

    private static func uniqueName() -> String { "quorum_" + UUID().uuidString.replacing("-", with: "").lowercased() }

    private static func postgresLocation(_ name: String) -> StoreLocation {
        .postgres(url: postgresURL!.replacing("///postgres?", with: "///\(name)?"))
    }

    /// Runs `body` with the location of an empty database, which is removed afterwards.
    ///
    /// - Parameter migrated: Whether the database starts with the current schema. It is copied from a template, because
    ///   running the migrations takes longer than most tests.
    func withLocation<Value>(
        migrated: Bool = true, _ body: (StoreLocation) async throws -> Value
    ) async throws -> Value {
        let name = Self.uniqueName()
        switch self {
        case .sqlite:
            let folder = FileManager.default.temporaryDirectory.appending(path: name)
            try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
            defer { try? FileManager.default.removeItem(at: folder) }
            let file = folder.appending(path: "quorum.sqlite")
            if migrated { try await Self.sqliteTemplate.value.write(to: file) }
            return try await body(.sqlite(path: file.path))
        case .postgres:
            let server = Self.postgresURL!
            let template = migrated ? try await Self.postgresTemplate.value : "template1"
            try await PostgresShell.run("CREATE DATABASE \(name) TEMPLATE \(template) STRATEGY file_copy", at: server)
            let value: Value
            do {
                value = try await body(Self.postgresLocation(name))
            } catch {
                try? await PostgresShell.run("DROP DATABASE \(name) WITH (FORCE)", at: server)
                throw error
            }
            try await PostgresShell.run("DROP DATABASE \(name) WITH (FORCE)", at: server)
            return value
        }
    }

    /// Runs `body` with an open, empty store.
    func withStore(_ body: (LabelStore) async throws -> Void) async throws {
        try await withLocation { location in
            let store = try await LabelStore.open(location)
            do {
                try await body(store)
            } catch {
                await store.close()
                throw error
            }
            await store.close()
        }
    }
}

/// Makes and drops databases with PostgreSQL's own client.
enum PostgresShell {
    static func run(_ sql: String, at url: String) async throws {
        try await Tool.run("psql", [url, "--no-psqlrc", "--quiet", "--set=ON_ERROR_STOP=1", "--command=\(sql)"])
    }

    /// Loads a dump that is compressed with gzip.
    static func restore(_ path: String, at url: String) async throws {
        let script = #"gzip --decompress --stdout "$1" | psql "$2" --no-psqlrc --quiet --set=ON_ERROR_STOP=1"#
        try await Tool.run("bash", ["-o", "pipefail", "-c", script, "restore", path, url])
    }
}

/// Runs a program to completion. Foundation's `Process` overruns a buffer when it lists about a thousand open files,
/// which crashes parallel test runs.
enum Tool {
    struct Failure: Error {
        let errors: String
    }

    static func run(_ name: String, _ arguments: [String]) async throws {
        let outcome = try await Subprocess.run(
            .name(name), arguments: Arguments(arguments), output: .discarded, error: .string(limit: 1 << 16))
        guard outcome.terminationStatus.isSuccess else { throw Failure(errors: outcome.standardError) }
    }
}
