import DataMeasures
import DatasetReader
import LabelWorker

extension InputSize {
    init(versionIn folder: DataFolder) {
        self = folder.database == nil ? InputSize(versionIn: DataDirectory(path: folder.path)) : .unknown
    }

    /// Mistakes in the options are left for reading to report.
    init(_ data: DataOptions, settings: SettingsFile? = nil, embedding: EmbeddingOptions? = nil) {
        let named = try? data.splits.resolving(data: data.file, settings: settings, readsSubsets: true)
        let references = data.columns.reference.isEmpty ? settings?.references ?? [] : data.columns.reference
        if let folder = try? data.frozen.location().folder {
            self.init(versionIn: folder)
        } else if let (description, selection) = named, !description.isEmpty,
            let files = description.candidateFiles(configuration: selection.configuration),
            let others = try? DataLayout.files(references)
        {
            let vectors = embedding?.column == nil ? embedding?.vectors ?? [] : []
            self.init(files: files + others + vectors)
        } else {
            self = .unknown
        }
        if embedding?.embed != nil { allowForEmbeddings() }
    }
}
