internal import LabelStore
internal import QuorumCore

extension Importer {
    private static let extensionsByType = [
        "image/png": ["png"], "image/jpeg": ["jpg", "jpeg"], "image/webp": ["webp"], "audio/wav": ["wav"],
        "audio/flac": ["flac"], "audio/ogg": ["ogg", "oga", "opus"], "audio/mpeg": ["mp3"],
        "audio/mp4": ["m4a", "mp4"],
    ]

    /// Refuses the files of fields that the project does not allow. The content decides, since embedded ones have no name.
    func checkTypes(of files: [NewFieldFile], in path: String) async throws {
        guard !files.isEmpty else { return }
        let allowed = try await store.sources.storageRules(of: project.id).types
        guard !allowed.isEmpty else { return }
        for file in files.map(\.file) where Set(allowed).isDisjoint(with: Self.extensionsByType[file.type] ?? []) {
            throw ImportError(
                "invalid", path,
                "\"\(file.name)\" is \(file.type), which the project does not accept; convert it to one of "
                    + "\(allowed.joined(separator: ", "))")
        }
    }
}
