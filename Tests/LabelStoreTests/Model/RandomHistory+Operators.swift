import Foundation
import LabelStore
import QuorumCore

/// Backing up and restoring.
extension RandomHistory {
    /// The expected state at the time of the latest backup.
    struct Backup {
        let model: HistoryModel
        let assignments: [Assignment]
        let groupActions: [GroupActionID]
        let versionCount: Int
        /// Who has been paused or resumed since, in order.
        var pauseChanges: [UserID] = []
    }

    private var backupPath: String { folder + "/backup" }

    mutating func backUp() async throws -> String {
        try? FileManager.default.removeItem(atPath: backupPath)
        switch location {
        case .sqlite: try await LabelStore.copy(location, to: backupPath)
        case .postgres(let url): try await Tool.run("pg_dump", [url, "--clean", "--compress=1", "--file", backupPath])
        }
        backup = Backup(
            model: model, assignments: assignments, groupActions: groupActions, versionCount: versions.count)
        return "a backup is taken"
    }

    /// Everything since the backup is lost, except erasures, pauses and their ends.
    mutating func restore() async throws -> String {
        guard let backup else { return try await backUp() }
        let revocations = try await store.erasure.revocationEntries()
        try await replaceDatabase()
        _ = try await store.erasure.apply(revocations, at: now)

        let lost = model
        (model, assignments, groupActions) = (backup.model, backup.assignments, backup.groupActions)
        model.tasks = model.tasks.compactMap { task in
            guard let index = lost.index(of: task.id) else { return nil }
            var task = task
            task.hasRecording = lost.tasks[index].hasRecording
            return task
        }
        model.update()
        for person in backup.pauseChanges { togglePause(of: person) }
        versions = Array(versions.prefix(backup.versionCount))
        return "the backup is restored"
    }

    private mutating func replaceDatabase() async throws {
        await store.close()
        switch location {
        case .sqlite(let path):
            for suffix in ["", "-wal", "-shm"] { try? FileManager.default.removeItem(atPath: path + suffix) }
            try FileManager.default.copyItem(atPath: backupPath, toPath: path)
        case .postgres(let url):
            try await PostgresShell.restore(backupPath, at: url)
        }
        store = try await LabelStore.open(location)
    }
}
