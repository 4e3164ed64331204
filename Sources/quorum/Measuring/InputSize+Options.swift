import DatasetReader
import LabelWorker

extension InputSize {
    init(versionIn folder: DataFolder) {
        self = folder.database == nil ? InputSize(versionIn: DataDirectory(path: folder.path)) : .unknown
    }

    /// Mistakes in the options are left for reading to report.
    init(_ data: DataOptions, embedding: EmbeddingOptions? = nil) {
        let named = data.splits.files.flatMap(\.paths) + data.columns.reference
        let layout = data.file.flatMap { try? DataLayout.find($0, configuration: data.splits.configuration) }
        if let folder = try? data.frozen.location().folder {
            self.init(versionIn: folder)
        } else if layout != nil || !data.splits.files.isEmpty, let others = try? DataLayout.files(named) {
            let vectors = embedding?.column == nil ? embedding?.vectors ?? [] : []
            self.init(files: (layout?.splits.flatMap(\.files) ?? []) + others + vectors)
        } else {
            self = .unknown
        }
        if embedding?.embed != nil { allowForEmbeddings() }
    }
}
