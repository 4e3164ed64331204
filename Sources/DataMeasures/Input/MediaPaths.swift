internal import DatasetReader
internal import TableIO

/// The paths by which reports name the recordings or images of a split's rows.
///
/// A path is the one in the table, so it starts at the table's folder. It never reveals where a server keeps a version
/// or an upload.
struct MediaPaths {
    /// The columns that name a recording which the reader has located: in a form's export, and in a WebDataset.
    fileprivate static let nameColumns = ["file_name", "__key__"]

    private let split: Dataset.Split
    /// The columns with one path in each cell.
    private let columns: [Column]
    /// The columns whose cells may hold lists of paths, chats or encoded images.
    private let pictures: [PictureColumn]

    init(_ split: Dataset.Split, roles: ColumnRoles) {
        self.split = split
        let names = (split.recordings == nil ? [] : Self.nameColumns) + roles.pathColumns
        columns = names.compactMap { split.table[$0] }.filter(\.isUTF8)
        pictures = roles.pictureParts.filter { split.table[$0.source]?.isUTF8 == true }
            .compactMap { PictureColumn($0, of: split) }
    }

    /// Returns the column in which Hugging Face `datasets` names the files whose bytes another column embeds.
    fileprivate static func column(naming embedded: String) -> String? {
        embedded.hasSuffix(".bytes") ? embedded.dropLast("bytes".count) + "path" : nil
    }

    /// Returns the path of the row's recording, or else of its first image.
    ///
    /// - Parameter column: The column of images to look in first, for a row that has several.
    func path(of row: Int, column: String? = nil) -> String? {
        func firstPicture(in columns: [PictureColumn]) -> String? {
            columns.lazy.flatMap { $0.sources(row: row) }.compactMap { split.path(of: $0, row: row) }.first
        }
        return firstPicture(in: pictures.filter { $0.name == column })
            ?? columns.lazy.compactMap { $0.text(row) }.first { !$0.isEmpty } ?? firstPicture(in: pictures)
    }
}

extension ColumnRoles {
    /// The column with the paths of recordings, and the columns that name embedded files.
    fileprivate var pathColumns: [String] {
        return [audio.map { MediaPaths.column(naming: $0.column) ?? $0.column }].compactMap(\.self)
            + pictureParts.compactMap { MediaPaths.column(naming: $0.source) }
    }
}

extension MeasurementContext {
    /// The columns that `MediaPaths` reads. A sample of rows needs them to name its files.
    var mediaPathColumns: [String] {
        func holdsText(_ column: String) -> Bool {
            outline.splits.indices.contains { outline.type(of: column, in: $0) == .utf8 }
        }
        return ((outline.hasRecordings ? MediaPaths.nameColumns : []) + roles.pathColumns).filter(holdsText)
            + roles.pictureParts.filter { holdsText($0.source) }.flatMap { [$0.source, $0.column] }
    }
}

extension Dataset.Split {
    /// Whether the rows come from no file, as those of a version do. Reports leave out the folders of their media.
    var hidesMediaFolders: Bool { path == nil && files.isEmpty }

    /// Returns the path that a file had before its bytes were embedded in a column, if the table has kept it.
    func embeddedPath(in column: String, row: Int) -> String? {
        MediaPaths.column(naming: column).flatMap { table[$0]?.text(row) }
    }

    /// Returns the path or URL of an image as the table has it, or nil if the image is embedded.
    func path(of picture: PictureSource, row: Int) -> String? {
        switch picture {
        case .file(let path): String(path.trimmingPrefix(manifestFolder(ofRow: row)))
        case .elsewhere(let name): name
        case .bytes: nil
        }
    }
}
