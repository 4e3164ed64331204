internal import TableIO

/// The files that form one table: a single file, its shards, or parallel files. Paths are relative to their folder.
struct TableSource {
    var files: [String]
    /// The split that the paths name.
    let split: String?
    /// One glob for all shards, or the path of each parallel file.
    var globs: [String] { didSet { template = Self.template(of: globs[0], split: split) } }
    /// The first glob, with `{split}` in place of its split. The splits of one dataset mostly share it.
    private(set) var template: String
    var isParallel = false
    var joins: [DatasetDescription.Join] = []
    var rename: [String: String] = [:]

    init(files: [String], split: String?, globs: [String]? = nil) {
        self.files = files.sorted()
        self.split = split
        self.globs = globs ?? files
        template = Self.template(of: self.globs[0], split: split)
    }

    /// The name to show.
    var name: String { globs[0] }

    /// The same files, as those of a dataset without splits.
    var withoutSplit: TableSource {
        var source = TableSource(files: files, split: nil, globs: globs)
        (source.isParallel, source.joins) = (isParallel, joins)
        return source
    }

    /// Whether a folder of the path names the split, as in `train/law.csv`.
    var liesInSplitFolder: Bool { ClassFolders.folder(of: template).contains(PathTemplate.Placeholder.split.text) }

    /// Replaces each word of a path that names its split.
    static func template(of path: String, split: String?) -> String {
        guard let split else { return path }
        let mark = PathTemplate.Placeholder.split.text
        let words = PathWords.pieces(of: path)
        if words.contains(where: { SplitWords.exactly($0) == split }) {
            return words.map { SplitWords.exactly($0) == split ? mark : $0 }.joined()
        }
        // The word may end a longer one, as in `datatraining.txt`.
        guard SplitWords.exactly(split) != nil, let index = words.lastIndex(where: { $0.lowercased().hasSuffix(split) })
        else { return path }
        return words[..<index].joined() + words[index].dropLast(split.count) + mark + words[(index + 1)...].joined()
    }
}

/// Divides paths into words.
enum PathWords {
    /// Returns the runs of letters, the runs of digits and each other character. A capital after a small letter starts
    /// a new word.
    static func pieces(of path: some StringProtocol) -> [String] {
        var pieces: [String] = []
        var previous: Character = "/"
        for character in path {
            let continuesWord =
                previous.isLetter && character.isLetter && !(previous.isLowercase && character.isUppercase)
            if continuesWord || previous.isNumber && character.isNumber {
                pieces[pieces.count - 1].append(character)
            } else {
                pieces.append(String(character))
            }
            previous = character
        }
        return pieces
    }

    /// The words and numbers of a path without its extension, in lower case.
    static func words(of path: String) -> [String] {
        pieces(of: FileVariants.base(of: path).lowercased()).filter { $0.first!.isLetter || $0.first!.isNumber }
    }

    /// Replaces the occurrences of `value` that start and end at the edges of words. Returns nil if there is none.
    static func replacing(_ value: String, with replacement: String, in path: String) -> String? {
        let (all, wanted) = (pieces(of: path), pieces(of: value))
        guard all.contains(wanted) else { return nil }
        return all.replacing(wanted, with: [replacement]).joined()
    }
}
