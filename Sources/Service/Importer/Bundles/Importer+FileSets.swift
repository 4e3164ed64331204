package import LabelStore
package import QuorumCore
package import ServiceRecords

/// Like `preview`, `check` and `add`, for a path that may also be a folder, an archive or a manifest of clips.
extension Importer {
    package static func preview(
        filesAt path: String, _ format: ImportFormat?, name: String?, for project: Project?, of store: LabelStore?,
        _ settings: ImportSettings
    ) async throws -> ImportPreview {
        func previewFile(_ path: String, name: String?) async throws -> ImportPreview {
            try await preview(path, format, name: name, for: project, of: store, settings)
        }
        guard let contents = try SetContents(path, format, name: name, for: project, settings, isPreview: true) else {
            return try await previewFile(path, name: name)
        }
        return try await contents.preview(previewFile)
    }

    package func check(filesAt path: String, _ format: ImportFormat?, name: String?) async throws -> ImportCheck {
        guard let contents = try SetContents(path, format, name: name, for: project, settings) else {
            return try await check(path, format, name: name)
        }
        var set = try await FileSetImporter(contents, format, with: self)
        return try await set.check()
    }

    package func add(
        filesAt path: String, _ format: ImportFormat?, name: String?, details: SourceDetails = SourceDetails(),
        by actor: UserID?, now: @Sendable () -> Timestamp, progress: @Sendable (Double) -> Void
    ) async throws -> ImportOutcome {
        guard let contents = try SetContents(path, format, name: name, for: project, settings) else {
            return try await add(path, format, name: name, details: details, by: actor, now: now, progress: progress)
        }
        try await store.operations.finish(in: project.id, at: now())
        var set = try await FileSetImporter(contents, format, with: self)
        return try await set.add(details: details, by: actor, now: now, progress: progress)
    }

    func recordingStore() throws(ImportError) -> any RecordingStore {
        guard let recordings else {
            throw ImportError("not_supported", project.name, "recordings cannot be added here")
        }
        return recordings
    }

    func keep(_ files: [NewFieldFile], while record: @Sendable () async throws -> ImportCounts) async throws
        -> ImportCounts
    {
        files.isEmpty ? try await record() : try await recordingStore().keep(files, while: record)
    }

    func addRecordings(_ new: [NewRecording], by actor: UserID?) async throws -> [RecordingOutcome] {
        new.isEmpty ? [] : try await recordingStore().add(new, to: project, by: actor)
    }
}
