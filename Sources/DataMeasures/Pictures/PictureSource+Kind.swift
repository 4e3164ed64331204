internal import DatasetReader

extension PictureSource {
    /// Whether the file's name, or the first of the embedded bytes, are those of an image.
    var looksLikeImage: Bool {
        switch self {
        case .bytes(let bytes): bytes.withUnsafeBytes { PictureFormat($0) != nil }
        case .file(let name), .elsewhere(let name): MediaPath.isPicture(name)
        }
    }
}

extension PictureColumn {
    /// Returns whether a file of this column is meant to be an image. A chat may also attach recordings and documents.
    func isImage(_ source: PictureSource) -> Bool { !mayHoldOtherFiles || source.looksLikeImage }
}
