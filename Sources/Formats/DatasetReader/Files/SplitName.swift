internal import TableIO

/// Infers splits from file and folder names, following the Hugging Face Hub's conventions.
package enum SplitName {
    /// Orders splits as training, validation, test, then all others alphabetically.
    package static func precedes(_ a: String, _ b: String) -> Bool {
        let ranks = [a, b].map { name in
            SplitWords.ordered.firstIndex(of: name.lowercased()) ?? SplitWords.ordered.count
        }
        return (ranks[0], a) < (ranks[1], b)
    }

    /// Whether a split name is safe as a file name: letters, digits, `_`, `-` and `.`, not starting with `-` or `.`.
    package static func isFileName(_ name: String) -> Bool {
        func isWord(_ character: Character) -> Bool { character.isLetter || character.isNumber || character == "_" }
        return name.first.map(isWord) == true && name.allSatisfy { isWord($0) || $0 == "." || $0 == "-" }
    }

    /// The split of a path relative to the dataset's folder, or nil if it names none.
    ///
    /// Shards at the top level or in `data` can have any split name. Otherwise exact names win over names that contain
    /// a split word, and then folders win over files.
    package static func of(_ path: String) -> String? {
        let parts = path.split(separator: "/").map(String.init)
        guard let file = parts.last else { return nil }
        let stem = String(file.prefix { $0 != "." })
        let folders = Array(parts.dropLast().reversed())
        if folders.isEmpty || folders == ["data"], let shard = Shard(stem), isFileName(shard.name) { return shard.name }
        if let name = folders.lazy.compactMap(SplitWords.exactly).first ?? SplitWords.exactly(stem) { return name }
        // Corpora name their parts like `corpus.train.en`.
        return folders.lazy.compactMap(SplitWords.first(in:)).first ?? SplitWords.first(in: stem)
            ?? file.split { "._-".contains($0) }.lazy.compactMap { SplitWords.exactly(String($0)) }.first
    }

    /// The split of each of a folder's files that has one.
    ///
    /// A picture or a recording may be named for its content, like `bullet_train.jpg`. Its name therefore counts only
    /// if its folders name no split, and if all such files name one, or most do and they name several.
    ///
    /// A folder around all files, such as `test-data`, does not count if what is in it names several splits.
    static func ofEach(_ files: [String]) -> [String: String] {
        if let slash = files.first?.firstIndex(of: "/"), case let outer = String(files[0][...slash]),
            files.allSatisfy({ $0.hasPrefix(outer) }), ofFolders(files[0]) != nil,
            SplitWords.exactly(String(outer.dropLast())) == nil
        {
            let inner = ofEach(files.map { String($0.dropFirst(outer.count)) })
            if Set(inner.values).count > 1 { return Dictionary(uniqueKeysWithValues: inner.map { (outer + $0, $1) }) }
        }
        var splits = [String: String]()
        var byName = [String: String]()
        var looseCount = 0
        let classes = ClassFolders.foldersAmongClasses(files)
        for file in files {
            let isMedia = ClassFolders.isMedia(file)
            let folder = ClassFolders.folder(of: file)
            splits[file] = isMedia ? ofFolders(classes.contains(folder) ? folder : file) : of(file)
            guard isMedia, splits[file] == nil else { continue }
            byName[file] = of(String(file.dropFirst(folder.count)))
            looseCount += 1
        }
        if splits.isEmpty, looseCount == 0 { return bySuffix(files) }
        let isScheme = byName.count == looseCount || byName.count * 2 > looseCount && Set(byName.values).count > 1
        return isScheme ? splits.merging(byName) { $1 } : splits
    }

    /// Files such as `datatraining.txt` and `datatest.txt`. One alone says nothing, since `latest` ends like a split.
    static func bySuffix(_ files: [String]) -> [String: String] {
        let named = files.compactMap { file -> (file: String, start: Substring, split: String)? in
            let stem = file.lowercased().prefix { $0 != "." }.reversed().drop { !$0.isLetter }.reversed()
            let name = String(stem)
            return SplitWords.ordered.first(where: name.hasSuffix).map { (file, name.dropLast($0.count), $0) }
        }
        let sets = Dictionary(grouping: named, by: \.start).values.filter { Set($0.map(\.split)).count > 1 }
        return Dictionary(uniqueKeysWithValues: sets.joined().map { ($0.file, $0.split) })
    }

    /// Whether a file's name is that of a split and nothing else, as in `train.csv`.
    static func isWholeName(of path: String) -> Bool {
        SplitWords.exactly(String(FileVariants.base(of: path).split(separator: "/").last ?? "")) != nil
    }

    /// The split named by a path's folders, ignoring the file name.
    package static func ofFolders(_ path: String) -> String? {
        // The placeholder file name `-` matches no split.
        path.lastIndex(of: "/").flatMap { of(path[...$0] + "-") }
    }

    /// A parsed shard name of the form `NAME-00002-of-00005`.
    package struct Shard {
        let name: String
        let index: Int
        let count: Int

        init?(_ stem: String) {
            let parts = stem.split(separator: "-", omittingEmptySubsequences: false)
            guard parts.count >= 4, parts[parts.count - 2] == "of", parts[parts.count - 1].count == 5,
                let index = Int(parts[parts.count - 3]), let count = Int(parts[parts.count - 1])
            else { return nil }
            name = parts.dropLast(3).joined(separator: "-")
            self.index = index
            self.count = count
        }
    }
}
