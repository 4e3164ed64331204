internal import TableIO

/// Recognises the paths and URLs of recordings, videos and pictures.
package enum MediaPath {
    private static let columnNames = Set(
        ["audio", "clip", "image", "img", "photo", "picture", "recording", "video"].flatMap { medium in
            ["", "_file", "_name", "_path", "_url"].map { medium + $0 }
        } + ["file", "file_name", "file_path", "filename", "filepath"])

    /// Whether a column's name says that it refers to media, even if its cells have no extension.
    package static func isMediaColumn(_ name: String) -> Bool { columnNames.contains(ColumnName.snakeCased(name)) }

    package static func isMedia(_ location: String) -> Bool { type(at: location)?.isCertain == true }

    package static func isPicture(_ location: String) -> Bool { type(at: location)?.isImage == true }

    /// Whether a file is named as a medium that the picture checks do not decode.
    package static func isUndecodedMedia(_ path: String) -> Bool {
        isMedia(path) && MediaFileType(path: withoutQuery(path)) != .image
    }

    /// Whether a column's name says that its pictures annotate others.
    package static func isMaskColumn(_ name: String) -> Bool {
        ColumnName.snakeCased(name).split { !$0.isLetter }.contains { word in
            ["annotation", "label", "mask", "seg"].contains { word.hasPrefix($0) }
        }
    }

    private static func type(at location: String) -> MediaFileType? {
        MediaFileType(ignoringCompressionOf: withoutQuery(location))
    }

    private static func withoutQuery(_ location: String) -> String {
        location.utf8.firstIndex(of: UInt8(ascii: "?")).map { String(Substring(location.utf8[..<$0])) } ?? location
    }
}
