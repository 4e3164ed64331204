import CommandSupport
import DataMeasures
import DatasetReader

extension InputSize {
    /// Mistakes in the options are left for reading to report.
    init(
        _ data: DataOptions, settings: SettingsFile? = nil, embedding: EmbeddingOptions? = nil,
        service: any ServiceAccess
    ) {
        let named = try? data.splits.resolving(data: data.file, settings: settings, readsSubsets: true)
        let references = data.columns.reference.isEmpty ? settings?.references ?? [] : data.columns.reference
        if let size = service.size(of: data.frozen) {
            self = size
        } else if let (description, selection) = named, !description.isEmpty,
            let files = description.candidateFiles(configuration: selection.configuration),
            let others = try? DataLayout.files(references)
        {
            let vectors = embedding?.column == nil ? embedding?.vectors ?? [] : []
            self = InputSize(files: files + others + vectors)
        } else {
            self = .unknown
        }
        if embedding?.embed != nil { allowForEmbeddings() }
    }
}
