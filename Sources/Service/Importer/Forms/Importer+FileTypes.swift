internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import TableIO

extension Importer {
    /// Refuses the files of fields that the project does not allow. The content decides, since embedded ones have no name.
    func checkTypes(of files: [NewFieldFile], in path: String) async throws {
        guard !files.isEmpty else { return }
        let allowed = try await store.sources.storageRules(of: project.id).types
        guard !allowed.isEmpty else { return }
        for file in files.map(\.file)
        where Set(allowed).isDisjoint(with: MediaFileType.extensionsByShownType[file.type] ?? []) {
            throw ImportError(
                "invalid", path,
                "\"\(file.name)\" is \(file.type), which the project does not accept; convert it to one of "
                    + "\(allowed.joined(separator: ", "))")
        }
    }
}
