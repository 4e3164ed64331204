import Foundation
import LabelStore

extension LabelStore {
    /// Creates an empty SQLite store from a template, because running the migrations takes longer than most tests.
    static func empty(inDataFolder folder: String) async throws -> LabelStore {
        let path = folder + "/quorum.sqlite"
        try await migratedDatabase.value.write(to: URL(filePath: path))
        return try await LabelStore.open(.sqlite(path: path))
    }
}

private let migratedDatabase = Task<Data, any Error> {
    let folder = FileManager.default.temporaryDirectory.appending(path: "quorum-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    let file = folder.appending(path: "quorum.sqlite")
    try await LabelStore.open(.sqlite(path: file.path)).close(intoOneFile: true)
    return try Data(contentsOf: file)
}
