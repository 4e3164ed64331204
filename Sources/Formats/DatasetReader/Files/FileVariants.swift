internal import TableIO

/// Relates the files whose names differ only in their formats.
enum FileVariants {
    /// Of the same table in several formats, the one that keeps most of its types is read.
    private static let preferredFormats: [DataFile.Format] = [.parquet, .arrow, .jsonl, .csv, .tsv].map { .table($0) }

    /// Returns, for each file that has the name of another in a less suitable format or compressed, that other file.
    static func copies(in files: [String]) -> [String: String] {
        func rank(_ file: String) -> (Int, Int, String) {
            (DataFile.Format(path: file).flatMap(preferredFormats.firstIndex) ?? .max, file.utf8.count, file)
        }
        var copies: [String: String] = [:]
        for group in Dictionary(grouping: files, by: base).values where group.count > 1 {
            let original = group.min { rank($0) < rank($1) }!
            for file in group where file != original { copies[file] = original }
        }
        return copies
    }

    /// The path without the extensions of its format and its compression.
    static func base(of file: String) -> String {
        let fileExtension = TableFormat.extension(of: file)
        var base = stem(file)
        if !fileExtension.isEmpty, base.lowercased().hasSuffix("." + fileExtension) { base = stem(base) }
        let isName = SplitWords.exactly(fileExtension) != nil || fileExtension == PathTemplate.Placeholder.split.text
        return isName ? base + "." + fileExtension : base
    }

    private static func stem(_ file: String) -> String {
        guard let dot = file.lastIndex(of: "."), !file[dot...].contains("/") else { return file }
        return String(file[..<dot])
    }
}
