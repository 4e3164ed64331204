/// Recognises the paths and URLs of recordings, videos and pictures.
package enum MediaPath {
    private static let pictureExtensions: Set = [
        "avif", "bmp", "dcm", "gif", "heic", "jpeg", "jpg", "nii", "pgm", "png", "ppm", "svg", "tif", "tiff", "webp",
    ]
    private static let fileExtensions = Recording.fileExtensions.union(pictureExtensions)
        .union(["avi", "mkv", "mov", "mpeg", "mpg"])
    private static let columnNames = Set(
        ["audio", "clip", "image", "img", "photo", "picture", "recording", "video"].flatMap { medium in
            ["", "_file", "_name", "_path", "_url"].map { medium + $0 }
        } + ["file", "file_name", "file_path", "filename", "filepath"])

    /// Whether a column's name says that it refers to media, even if its cells have no extension.
    package static func isMediaColumn(_ name: String) -> Bool { columnNames.contains(ColumnName.snakeCased(name)) }

    package static func isMedia(_ location: String) -> Bool { fileExtensions.contains(fileExtension(location)) }

    package static func isPicture(_ location: String) -> Bool { pictureExtensions.contains(fileExtension(location)) }

    private static func fileExtension(_ location: String) -> String {
        var path = location.prefix { $0 != "?" }
        if path.hasSuffix(".gz") { path.removeLast(3) }
        return path.lastIndex(of: ".").map { path[path.index(after: $0)...].lowercased() } ?? ""
    }
}
