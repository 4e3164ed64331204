internal import QuorumCore
internal import TableIO

/// Examples that are one file each: recordings, pictures or texts. The folder of a file is its label.
package enum ClassFolders {
    static func isMedia(_ path: String) -> Bool { Recording.isRecording(path) || MediaPath.isPicture(path) }

    /// Whether parent folders are labels: there are several, and none is a split.
    static func haveLabels(_ paths: [String]) -> Bool {
        let classes = foldersAmongClasses(paths)
        let labels = paths.filter { isMedia($0) || mayBeText($0) }
            .map { classes.contains(folder(of: $0)) ? folderName(of: $0) : label($0) }
        return Set(labels).count > 1 && !labels.contains(nil)
    }

    /// The folders of media that are classes even if named like `bullet_train`, since few beside them name a split.
    static func foldersAmongClasses(_ paths: [String]) -> Set<String> {
        let samples = Dictionary(paths.filter(isMedia).map { (folder(of: $0), $0) }) { first, _ in first }
        let siblings = Dictionary(grouping: samples.filter { !$0.key.isEmpty }) { folder(of: $0.key) }.values
        return Set(siblings.filter { all in all.count { label($0.value) == nil } * 4 < all.count }.joined().map(\.key))
    }

    /// Signs that not every one of these images or recordings is an example. The paths are relative and sorted.
    static func doubts(about media: [String]) -> [String] {
        let remedy = "name the examples with \(option: .train), as a pattern or a table of paths"
        var doubts: [String] = []
        let twins = zip(media, media.dropFirst()).filter { FileVariants.base(of: $0) == FileVariants.base(of: $1) }
        if let (first, second) = twins.first, twins.count * 4 > media.count {
            doubts.append(
                "files such as \(first) and \(second) were read as two examples; if one is a mask or a copy, \(remedy)")
        }
        let loose = media.filter { !$0.contains("/") }
        if let first = loose.first, loose.count < media.count {
            doubts.append(
                "files such as \(first) were read although they are outside the folders; if they are figures, \(remedy)"
            )
        }
        return doubts
    }

    static func folder(of path: String) -> String { String(path[..<(path.lastIndex(of: "/") ?? path.startIndex)]) }

    private static func folderName(of path: String) -> String? {
        path.split(separator: "/").dropLast().last.map(String.init)
    }

    /// The files that are one text each, or none unless there are several classes with several texts.
    package static func texts(among paths: [String]) -> [String] {
        let classes = Dictionary(grouping: paths.filter(mayBeText), by: label).filter { $0.key != nil }
        return classes.values.count { $0.count > 2 } > 1 ? classes.values.joined().sorted() : []
    }

    /// Whether each file of a split is one example.
    static func areExamples(_ paths: [String], haveLabels: Bool) -> Bool {
        paths.allSatisfy(isMedia) || haveLabels && paths.count > 2 && paths.allSatisfy(mayBeText)
    }

    /// Lists the files of a split, or returns nil unless each is an example.
    ///
    /// - Parameter haveLabels: The result of `haveLabels(_:)` for all splits together, since one split may have a
    ///   single label.
    static func table(_ paths: [String], haveLabels: Bool, encoding: String?) throws(DatasetError) -> Table? {
        guard areExamples(paths, haveLabels: haveLabels) else { return nil }
        func column(_ name: String, _ cells: [String]) -> Column {
            Column(name: name, storage: .utf8(UTF8Column(cells)))
        }
        let labels = haveLabels ? [column("label", paths.map { folderName(of: $0) ?? "" })] : []
        if paths.allSatisfy(isMedia) { return Table(columns: [column("file_name", paths)] + labels) }
        var texts: [String] = []
        for path in paths { texts.append(try TextFile.decoded(path, encoding: encoding)) }
        return Table(columns: [column("id", paths), column("text", texts)] + labels)
    }

    /// A `.txt` file that is not named like a table, or a file whose name is a number, as mail archives have.
    package static func mayBeText(_ path: String) -> Bool {
        let name = String(path.split(separator: "/").last ?? "")
        return name.hasSuffix(".txt") ? SplitWords.first(in: name) == nil : Int(name) != nil
    }

    /// The name of the file's folder, unless that is a split.
    package static func label(_ path: String) -> String? {
        folderName(of: path).flatMap { SplitName.of($0) == nil ? $0 : nil }
    }
}

extension ReadingAccount {
    /// Accounts for files that are one example each, with a source for each folder.
    mutating func add(exampleFiles: [String], of split: String) {
        rowsAreFiles = true
        let byFolder = Dictionary(grouping: exampleFiles, by: ClassFolders.folder).mapValues(\.count)
        sources += byFolder.sorted { $0.key < $1.key }.map { folder, count in
            Source(path: (folder.isEmpty ? "." : folder) + "/", fileCount: count, splits: [split], rows: count)
        }
    }
}
