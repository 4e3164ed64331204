internal import QuorumCore
internal import ServiceRecords

extension ExportRecord {
    private static let filesPerFolder = 1000

    /// A numbered folder for the example's files, which keeps directories small.
    var subfolder: String { (row / Self.filesPerFolder).zeroPadded(to: 5) }

    var audioFileName: String { "\(example.key).\((media?.encoding ?? .flac).rawValue)" }

    /// The recording and its position in the source, for formats that hold only audio.
    func recording() throws(ExportError) -> (media: MediaFile, span: AudioSpan) {
        guard let media, let span = example.audio else {
            throw ExportError(
                .format, example.chunkDescription, "it is not a recording", remedy: "export as parquet or webdataset")
        }
        return (media, span)
    }
}
