internal import QuorumCore
internal import YAMLFiles

/// What the dataset card and the Croissant metadata need to know about a format's files.
struct FormatLayout: Sendable {
    /// A file name, a pattern or an archive member, and a phrase about it in Markdown.
    typealias File = (name: String, meaning: String)

    /// The MIME type of a shard.
    var mediaType: String
    /// The columns that the format writes; empty if its files have none.
    var columns: [ExportColumn]
    var files: [File] = []
    /// The glob for all files of a split; nil if `datasets.load_dataset` cannot read the export.
    var dataFilesPattern: (@Sendable (Split) -> String)?
    /// Arguments for the `datasets` loader.
    var loaderOptions: [YAMLNode.Member] = []
    /// The columns that `load_dataset` returns. The card declares them, so that the first rows do not decide the types.
    var loadedFields: [ColumnField]?
    /// The glob for the files that hold a split's `columns`; nil unless Croissant readers can parse them as tables.
    var tablePattern: (@Sendable (Split) -> String)?
    /// Paragraphs for the card, in Markdown.
    var notes: [String] = []
    var usageLanguage = "python"
    /// Code that loads the export.
    var usage = """
        from datasets import load_dataset

        data = load_dataset("PATH/TO/THIS/FOLDER")
        """
}
