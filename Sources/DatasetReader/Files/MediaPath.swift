/// Recognises the paths and URLs of recordings, videos and pictures by their extensions.
package enum MediaPath {
    private static let fileExtensions = Recording.fileExtensions.union([
        "avi", "mkv", "mov", "mpeg", "mpg",
        "avif", "bmp", "dcm", "gif", "heic", "jpeg", "jpg", "pgm", "png", "ppm", "svg", "tif", "tiff", "webp",
    ])

    package static func isMedia(_ location: String) -> Bool {
        let path = location.prefix { $0 != "?" }
        guard let dot = path.lastIndex(of: ".") else { return false }
        return fileExtensions.contains(path[path.index(after: dot)...].lowercased())
    }
}
