import Exporter
import Foundation
import LabelStore
import QuorumCore
import Testing

/// Freezing and exporting.
extension RandomHistory {
    struct FrozenVersion {
        let id: VersionID
        let sources: Set<SourceID>
        let tasks: Set<TaskID>
        let format: ExportFormat
        /// Holds the SHA-256 of every exported file. Nil once all examples are erased.
        var manifest: Manifest?
    }

    mutating func freeze() async throws -> String {
        let version = try await store.versions.freeze(
            project: world.project.id, ratios: .default, seed: UInt64.random(in: 0...1, using: &random),
            includingGold: Bool.random(using: &random), by: world.admin.id, at: now)
        guard !versions.contains(where: { $0.id == version.id }) else { return "\(version.name) already exists" }
        let examples = try await store.versions.examples(of: version.id, after: -1, limit: 10_000)
        var frozen = FrozenVersion(
            id: version.id, sources: Set(examples.map(\.source.id)), tasks: Set(examples.map(\.label.task)),
            format: ExportFormat(rawValue: ["parquet", "webdataset", "jsonl"].randomElement(using: &random)!)!)
        frozen.manifest = try await export(frozen)
        #expect(frozen.manifest?.rows == version.exampleCount)
        versions.append(frozen)
        return "\(version.name) is frozen"
    }

    /// Whether every version still exports the same bytes.
    func exportsAreUnchanged() async throws -> Bool {
        for version in versions {
            let manifest = try await export(version)
            #expect(manifest == version.manifest)
            guard manifest == version.manifest else { return false }
        }
        return true
    }

    /// Erasure is the only thing that may change an export, and only of the versions that contain the erased sources.
    mutating func updateExports(erasing sources: [SourceID]) async throws {
        for index in versions.indices where !versions[index].sources.isDisjoint(with: sources) {
            versions[index].manifest = try await export(versions[index])
        }
    }

    /// Writes the recordings that the chunks of `World.addSource` refer to.
    func writeRecordings() throws {
        try FileManager.default.createDirectory(atPath: folder + "/1", withIntermediateDirectories: true)
        for ordinal in 0..<Self.tasksPerFile {
            try Data("fLaC \(ordinal)".utf8).write(to: URL(filePath: folder + "/1/\(ordinal).flac"))
        }
    }

    private func export(_ version: FrozenVersion) async throws -> Manifest? {
        guard model.tasks.contains(where: { $0.hasRecording && version.tasks.contains($0.id) }) else { return nil }
        let output = folder + "/export"
        defer { try? FileManager.default.removeItem(atPath: output) }
        return try await Exporter.export(
            version.id, from: store, media: MediaFolder(path: folder), format: version.format, to: output,
            options: ExportOptions()
        ).manifest
    }
}
