internal import QuorumCore
internal import TableIO

/// Files whose lines belong together, such as `train_text.txt` and `train_labels.txt`, or `test.en` and `test.de`.
enum ParallelFiles {
    /// The column for each word by which such files differ, apart from languages.
    private static let columns: [String: String] = [
        "text": "text", "texts": "text", "sentences": "text", "x": "text", "label": "label", "labels": "label",
        "y": "label", "words": "tokens", "tokens": "tokens", "in": "tokens", "tags": "tags", "out": "tags",
        "src": "source", "source": "source", "tgt": "target", "trg": "target", "target": "target",
    ]
    /// Any other extension of two or three letters is taken for a language, since there are too many to list.
    private static let programExtensions: Set = [
        "py", "sh", "md", "js", "ts", "rs", "rb", "go", "cc", "so", "db", "pb",
    ]

    /// The column that a file may be, judging by the last word of its name that is not `txt` or a split.
    static func column(of path: String) -> String? {
        guard DataFile.Format(path: path) == nil, Archive.fileExtension(of: path) == nil else { return nil }
        let uncompressed = Compression.removingSuffix(from: path)
        let words = (uncompressed.split(separator: "/").last ?? "").lowercased().split { !$0.isLetter }.map(String.init)
        guard let word = words.last(where: { $0 != "txt" && !SplitWords.ordered.contains($0) }) else {
            return nil
        }
        let isCode =
            (word.count == 2 && !programExtensions.contains(word)
                || word.count == 3 && !FileRole.hasKnownExtension(path))
            && uncompressed.hasSuffix(".\(word)")
        return columns[word] ?? (PartNames.languages.contains(word) || isCode ? word : nil)
    }

    /// The files that may be columns. An extension such as `.pl` is a language only beside another language.
    static func candidates(among paths: [String]) -> Set<String> {
        let named = paths.filter { column(of: $0) != nil }
        let sets = Dictionary(grouping: named, by: FileVariants.base).values.map { $0.map(TableFormat.extension(of:)) }
        // Most extensions of three letters are formats, so one of the languages must have two.
        let languages = Set(sets.filter { $0.count > 1 && $0.contains { $0.count == 2 } }.joined())
        return Set(
            named.filter { path in
                let fileExtension = TableFormat.extension(of: path)
                return TableFormat.isPlainText(path) || columns[fileExtension] != nil
                    || languages.contains(fileExtension)
                    || fileExtension.count > 2 && PartNames.languages.contains(fileExtension)
            })
    }

    /// A test split may have only its source language.
    static func areParallel(_ paths: [String]) -> Bool {
        let isOneLanguage = paths.count == 1 && PartNames.languages.contains(TableFormat.extension(of: paths[0]))
        return (paths.count > 1 || isOneLanguage) && Set(paths.compactMap(column)).count == paths.count
    }

    /// What the parallel files of one table have in common: their path without the word for the column.
    static func stem(of path: String) -> [String] {
        var words = PathWords.pieces(of: (path.split(separator: "/").last ?? "").lowercased())
            .filter { $0.first!.isLetter || $0.first!.isNumber }
        let column = column(of: path)
        if let index = words.lastIndex(where: { columns[$0] ?? $0 == column }) {
            words = words[..<index] + words[(index + 1)...].filter { SplitWords.exactly($0) != nil || Int($0) != nil }
        }
        // `seq.in` and `seq.out` go with `label` if their folder names the split.
        return [ClassFolders.folder(of: path)] + (SplitName.ofFolders(path) == nil || words.count > 1 ? words : [])
    }

    /// - Precondition: `areParallel(paths)`
    static func table(_ paths: [String], encoding: String?) throws(DatasetError) -> Table {
        var columns: [Column] = []
        for path in paths {
            let lines = try TextFile.column(column(of: path)!, ofLinesIn: path, encoding: encoding)
            guard columns.isEmpty || lines.count == columns[0].count else {
                throw DatasetError(
                    "ragged", path,
                    "it has \(lines.count) lines, but \(paths[0]) has \(columns[0].count); give both one line per example"
                )
            }
            columns.append(lines)
        }
        guard columns[0].count > 0 else { throw DatasetError.noRows(in: paths[0]) }
        return Table(
            columns: columns, notes: [TableNote(.format, "the lines of parallel files were read side by side")])
    }
}
