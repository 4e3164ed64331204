internal import Foundation
internal import TableIO

/// What a file in a dataset's folder is for. A file that is not known to be something else counts as data.
enum FileRole {
    case data, media
    /// A table that comes with datasets but holds no further examples, such as Kaggle's sample submission.
    case auxiliary
    /// Code, documentation, models and metadata.
    case other

    private static let otherExtensions: Set<String> = [
        "bat", "bib", "c", "cache", "cc", "cff", "cfg", "ckpt", "conf", "cpp", "css", "doc", "docx", "go", "h", "htm",
        "html",
        "ico", "ini", "ipynb", "jar", "java", "jl", "joblib", "js", "lock", "log", "lua", "m", "md", "md5", "model",
        "names", "onnx", "pbix", "pdf", "perl", "pl", "ppt", "pptx", "pth", "py", "pyc", "r", "rb", "rmd", "rs", "rst",
        "safetensors", "scala", "sh", "sha256", "so", "tex", "toml", "ts", "ttf", "vocab", "yaml", "yml",
    ]
    /// The starts of words in the names of documents and word lists.
    private static let otherWords = [
        "readme", "licen", "copying", "changelog", "citation", "requirements", "makefile", "dockerfile", "vocab",
        "stopword", "description", "checksum",
    ]
    private static let metadataFiles: Set<String> = [
        "config.json", "dataset_info.json", "dataset_infos.json", "dataset_dict.json", "state.json", "manifest.json",
        "package.json", "package-lock.json", "datapackage.json", "croissant.json", "dataset-metadata.json",
        "tokenizer.json",
    ]
    private static let figureFolders: Set<Substring> = ["assets", "doc", "docs", "fig", "figs", "figures", "plots"]
    private static let containerExtensions = Set(
        Compression.allExtensions + Archive.fileExtensions
            + ["lz4", "7z", "xls", "orc", "avro", "h5", "hdf5", "npy", "npz", "pkl", "sqlite", "db"])
    /// A smaller file of no known format is a note, or a list of labels.
    private static let minBytes = 1024

    /// - Parameter file: Relative to `folder`.
    init(_ file: String, in folder: String) { self.init(file, in: folder, minBytes: Self.minBytes) }

    private init(_ file: String, in folder: String, minBytes: Int) {
        let components = file.lowercased().split(separator: "/")
        let name = String(components.last ?? "")
        let path = folder + "/" + file
        if MediaPath.isMedia(file) {
            self = components.dropLast().contains(where: Self.figureFolders.contains) ? .other : .media
        } else if Self.metadataFiles.contains(name) || TableFormat.isJSONDocument(name) && Self.isQuorumOutput(path) {
            self = .other
        } else if DataFile.Format(path: file) != nil {
            let isSubmission = name.contains("submission") && !name.contains("submissions")
            self = name == "changes.csv" || isSubmission ? .auxiliary : .data
        } else if Self.containerExtensions.contains(String(name.split(separator: ".").last ?? "")) {
            self = .data
        } else if Self.otherExtensions.contains(TableFormat.extension(of: name)) || Self.isDocument(name) {
            self = .other
        } else {
            self = FilePattern.size(of: path) ?? 0 >= minBytes || SplitName.of(name) != nil ? .data : .other
        }
    }

    /// The role of a file that a pattern matches. Neither its size nor the names of its folders count.
    init(path: String) {
        let start = path.lastIndex(of: "/")
        self.init(
            String(path[(start.map(path.index(after:)) ?? path.startIndex)...]),
            in: start.map { String(path[..<$0]) } ?? ".", minBytes: 0)
    }

    /// Whether the extension names a format, and therefore no language.
    static func hasKnownExtension(_ path: String) -> Bool {
        let formats = [
            otherExtensions, containerExtensions, CoNLLFile.fileExtensions, ["bin", "idx", "sgm", "tmx", "xml"],
        ]
        return TableFormat.isPlainText(path) || MediaPath.isMedia(path)
            || formats.contains { $0.contains(TableFormat.extension(of: path)) }
    }

    private static func isDocument(_ name: String) -> Bool {
        name.split { !$0.isLetter }.contains { word in otherWords.contains(where: word.hasPrefix) }
    }

    /// Reports and baselines are often kept beside their data.
    private static func isQuorumOutput(_ path: String) -> Bool {
        guard FilePattern.size(of: path) != nil,
            let start = try? FileHandle(forReadingAtPath: path)?.read(upToCount: 64)
        else { return false }
        return String(decoding: start, as: UTF8.self).filter { !$0.isWhitespace }.hasPrefix("{\"schema\":\"quorum.")
    }
}
