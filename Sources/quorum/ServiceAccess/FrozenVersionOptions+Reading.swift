import DataCommands
import DataMeasures
import DurableFiles
import Exporter
import LabelStore
import MediaStorage
import QuorumCore
import ServiceRecords
import VersionMeasures

extension FrozenVersionOptions {
    /// Calls `body` with the version, a decoder if its recordings have to be downloaded, and the task of each row.
    ///
    /// Without the storage's credentials, the recordings are left out and the report says so.
    func withInput(_ body: (Dataset, StoredRecordings?, _ tasks: [[TaskID]]?) async throws -> Void) async throws {
        let (table, folder, localMedia) = try await load()
        let tasks = table.splits.map { table.tasks[$0.split] ?? [] }
        guard localMedia == nil, table.hasRecordings || !table.fileKeys.isEmpty else {
            return try await body(Dataset(table, media: localMedia), nil, tasks)
        }
        do {
            try await folder.withStoreAndMedia { _, media in
                let recordings = StoredRecordings(of: table, in: media)
                let copies = try await ScratchFolder.copyingFields(of: table, from: media)
                defer { copies?.remove() }
                try await withTaskExecutorPreference(BlockingIOExecutor()) {
                    try await body(
                        Dataset(table, media: recordings.folder, copies: copies?.path), recordings, tasks)
                }
            }
        } catch let error as MediaError where error.code == .settings {
            try await body(Dataset(table, media: nil), nil, tasks)
        }
    }

    func input() async throws -> Dataset {
        let (table, _, localMedia) = try await load()
        return Dataset(table, media: localMedia)
    }

    func acceptedProblems() async throws -> [AcceptedProblem] {
        let (folder, project, version) = try location()
        return try await folder.withStore { store in
            try await store.versions.acceptedProblems(of: store.version(version, ofProject: project).id)
        }
    }

    /// The details of the version's examples, and what these models have predicted for them.
    func evaluatedVersion(models: [String]) async throws -> EvaluatedVersion {
        let (folder, project, version) = try location()
        return try await folder.withStore { store in
            try await EvaluatedVersion.load(store.version(version, ofProject: project), models: models, from: store)
        }
    }

    func location() throws -> (folder: DataFolder, project: String, version: String) {
        guard let data, let project, let version else {
            throw CommandFailure("usage", "a version of a project requires --data, --project and --version together")
        }
        return (DataFolder(path: data, database: database), project, version)
    }

    private func load() async throws -> (table: VersionTable, folder: DataFolder, localMedia: String?) {
        let (folder, project, version) = try location()
        return try await folder.withStore { store in
            let frozen = try await store.version(version, ofProject: project)
            return (
                try await VersionTable.load(frozen.id, from: store), folder, try await folder.mediaFolder(of: store)
            )
        }
    }
}
