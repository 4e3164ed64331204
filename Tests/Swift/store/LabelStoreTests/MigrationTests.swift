import Foundation
import LabelStore
import QuorumCore
import ServiceRecords
import Testing

/// Each fixture was created by the release that had its schema; see Fixtures/make.py.
@Suite("Migrating older databases")
struct MigrationTests {
    private static let now = Timestamp(milliseconds: 4_000_000_000_000)

    /// The schema of each release.
    private static let schemas = [22, 44, 63, 81, 90, 101]

    private func withMigrated(
        _ database: Database, from schema: Int, _ body: (LabelStore) async throws -> Void
    ) async throws {
        let fixtures = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Fixtures")
        try await database.withLocation(migrated: false) { location in
            switch location {
            case .sqlite(let path):
                try FileManager.default.copyItem(
                    at: fixtures.appending(path: "schema-\(schema).sqlite"), to: URL(filePath: path))
            case .postgres(let url):
                try await PostgresShell.restore(
                    fixtures.appending(path: "schema-\(schema).postgres.sql.gz").path, at: url)
            }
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

    /// Migrating takes longer than the checks, so they share one database. Those that write come last.
    @Test("Data and access are preserved, and labeling continues", arguments: Database.available, schemas)
    func migration(database: Database, schema: Int) async throws {
        try await withMigrated(database, from: schema) { store in
            try await expectTasksAndAnswers(in: store)
            try await expectAccess(in: store)
            try await expectGroupsWebhooksAndRules(in: store)
            try await expectPredictionsGoldAndVersions(in: store, from: schema)
            try await expectLabelingToContinue(in: store)
        }
    }

    @Test(
        "Tasks reopened with an outdated answer limit can be served",
        .enabled(if: Database.available.contains(.postgres)))
    func oldMaximum() async throws {
        let fixtures = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Fixtures")
        try await Database.postgres.withLocation(migrated: false) { location in
            guard case .postgres(let url) = location else { return }
            try await PostgresShell.restore(fixtures.appending(path: "schema-22.postgres.sql.gz").path, at: url)
            try await PostgresShell.run("UPDATE project SET agree = 6, max_answers = 7", at: url)
            try await PostgresShell.run("UPDATE task SET wanted = 6 WHERE state = 'open'", at: url)
            let store = try await LabelStore.open(location)
            let project = try #require(try await store.projects.all().first)
            let fresh = try await store.review.tasks(in: project.id, state: .open, after: nil, limit: 10).map(\.task.id)
            for user in try await store.accounts.users() {
                while let served = try await store.labeling.serve(
                    project: project.id, to: user.id, ServeOptions(lease: .seconds(60)), at: Self.now
                ).first, served.task.id != fresh.last {
                    try await store.labeling.skip(served.assignment.id, by: user.id, at: Self.now)
                }
            }
            await store.close()
        }
    }

    private func expectTasksAndAnswers(in store: LabelStore) async throws {
        let project = try #require(try await store.projects.all().first)
        #expect(project.name == "Animals")
        #expect(project.dispatch.order == .sequential)
        #expect(project.dispatch.servesOwnUploads)
        let details = try await store.review.tasks(in: project.id, state: nil, after: nil, limit: 10)
        #expect(details.map(\.task.state) == [.settled, .contested, .open, .open, .open])
        #expect(details.map(\.annotations.count) == [2, 3, 1, 0, 0])
        #expect(details[0].consensus?.label == "cat")
        #expect(try await store.audit.verifyAudit().faults.isEmpty)
    }

    private func expectAccess(in store: LabelStore) async throws {
        let project = try #require(try await store.projects.all().first)
        let roles = Dictionary(uniqueKeysWithValues: try await store.accounts.users().map { ($0.name, $0.role) })
        #expect(roles == ["lead": .admin, "ada": .member, "ben": .member, "chen": .member])
        let members = try await store.accounts.members(of: project.id).filter { $0.name != "lead" }
        #expect(members.map(\.name) == ["ada", "ben", "chen"])
        #expect(members.allSatisfy { $0.role == .annotator })
        #expect(members.allSatisfy { $0.since >= project.createdAt })
    }

    private func expectLabelingToContinue(in store: LabelStore) async throws {
        let project = try #require(try await store.projects.all().first)
        let people = Dictionary(uniqueKeysWithValues: try await store.accounts.users().map { ($0.name, $0.id) })
        let tasks = try await store.review.tasks(in: project.id, state: nil, after: nil, limit: 10).map(\.task.id)
        func answerAll(_ name: String) async throws -> [TaskID] {
            var answered: [TaskID] = []
            let person = people[name]!
            while let served = try await store.labeling.serve(
                project: project.id, to: person, ServeOptions(lease: .seconds(60)), at: Self.now
            ).first {
                answered.append(served.task.id)
                _ = try await store.labeling.submit(
                    served.assignment.id, by: person, answer: "dog", serving: nil, at: Self.now)
            }
            return answered
        }
        // Started tasks come first, and answered or skipped ones are not served again.
        #expect(try await answerAll("chen") == [tasks[2], tasks[4]])
        #expect(try await answerAll("ben") == [tasks[3], tasks[4]])
        #expect(try await answerAll("ada") == [tasks[3]])
        let states = try await store.review.tasks(in: project.id, state: nil, after: nil, limit: 10).map(
            \.task.state)
        #expect(states == [.settled, .contested, .settled, .settled, .settled])
    }

    private func expectPredictionsGoldAndVersions(in store: LabelStore, from schema: Int) async throws {
        let project = try #require(try await store.projects.all().first { $0.name == "Reviews" })
        let people = Dictionary(uniqueKeysWithValues: try await store.accounts.users().map { ($0.name, $0.id) })
        let acceptance = try #require(try await store.models.acceptances(in: project.id).first)
        #expect(acceptance.model == "m1" && acceptance.accepted == 4 && acceptance.checked == 0)
        #expect(try await store.labeling.pauses(in: project.id).map(\.annotator) == [people["ben"]])
        // Gold tasks do not count towards progress.
        #expect(try await store.statistics.progress(of: project.id).tasks == [.settled: 5, .open: 2])

        let version = try #require(try await store.versions.all(of: project.id).first)
        let examples = try await store.versions.examples(of: version.id, after: -1, limit: 10)
        #expect(examples.count == 5 && version.exampleCount == 5)
        #expect(examples.count { $0.label.method == ConsensusLabel.predicted } == 4)
        var frozen = project
        // Schema 94 added the vote on punctuation marks. Earlier versions keep the vote that they were frozen with.
        if schema < 94 { frozen.policy.votesOnMarks = false }
        #expect(try await store.versions.project(of: version.id) == frozen)

        _ = try await store.models.undoAcceptance(
            acceptance.id, in: project.id, by: try #require(people["lead"]), at: Self.now)
        #expect(try await store.statistics.progress(of: project.id).tasks == [.settled: 1, .open: 6])
    }

    private func expectGroupsWebhooksAndRules(in store: LabelStore) async throws {
        let project = try #require(try await store.projects.all().first { $0.name == "Reviews" }).id
        let lead = try #require(try await store.accounts.users().first { $0.name == "lead" }).id
        let groups = try await store.review.groups(in: project, state: nil, after: nil, limit: 10, for: nil).map(
            \.group)
        #expect(groups.map(\.state) == [.confirmed] && groups[0].taskCount > 1)
        #expect(
            try await store.review.groupActions(in: project, for: Viewer(lead, at: World.now), limit: 10).count == 1
        )
        let webhooks = try await store.webhooks.all(in: project)
        #expect(webhooks.map(\.url) == ["https://1.1.1.1/quorum"])
        #expect(webhooks.map(\.events) == [[.taskSettled]])
        #expect(
            try await store.accounts.tokens(of: lead).filter { $0.name == "nightly" }.map(\.project) == [project])
        let rules = try await store.sources.storageRules(of: project)
        #expect(
            rules
                == StorageRules(
                    quota: 1_000_000, types: ["wav"], needsConsent: true, retention: RetentionRules(mediaDays: 90)))
    }
}
