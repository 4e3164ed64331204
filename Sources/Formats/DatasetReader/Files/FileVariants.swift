internal import TableIO

/// Tells, mostly from their names, which files hold the same examples as others.
enum FileVariants {
    /// Of the same table in several formats, the one that keeps most of its types is read.
    private static let preferredFormats: [DataFile.Format] = [.parquet, .arrow, .jsonl, .csv, .tsv].map { .table($0) }

    private static let maxCountedBytes = 16 << 20
    /// How much larger a table can be as JSON than as Parquet.
    private static let maxExpansion = 50

    /// The files that repeat another of `files`, and how.
    static func among(_ files: [String]) -> [String: UnreadFiles.Reason] {
        var reasons: [String: UnreadFiles.Reason] = [:]
        for file in otherVersions(in: files) { reasons[file] = .otherVersion }
        for file in unlabeledCopies(in: files) { reasons[file] = .unlabeledCopy }
        for file in copies(in: files) { reasons[file] = .otherFormat }
        return reasons
    }

    /// Whether a file holds too much to be a copy of `originals`, which may then be only a sample of it.
    ///
    /// Small tables are compared by their rows, and everything else by its size.
    static func exceeds(_ copy: String, _ originals: [String]) -> Bool {
        let sizes = [[copy], originals].map { $0.compactMap(FilePattern.size).reduce(0, +) }
        func rowCount(_ paths: [String]) -> Int? {
            let counts = paths.compactMap { path -> Int? in
                guard case .table = DataFile.Format(path: path) else { return nil }
                return try? TableReader.read(path).rowCount
            }
            return counts.count == paths.count ? counts.reduce(0, +) : nil
        }
        guard sizes.max()! <= maxCountedBytes, let rows = rowCount([copy]), let expected = rowCount(originals) else {
            return sizes[0] > maxExpansion * sizes[1]
        }
        return rows > expected + 1 + expected / 10
    }

    /// The path without the extensions of its format and its compression.
    static func base(of file: String) -> String {
        let fileExtension = TableFormat.extension(of: file)
        var base = stem(file)
        if !fileExtension.isEmpty, base.lowercased().hasSuffix("." + fileExtension) { base = stem(base) }
        return SplitWords.exactly(fileExtension) == nil ? base : base + "." + fileExtension
    }

    /// Whether paths differ only as shards do: in numbers, hashes, single letters or Hive partitions.
    static func areShards(_ paths: [String]) -> Bool {
        let signatures = paths.map { path in
            path.split(separator: "/").filter { !$0.contains("=") }.flatMap { component in
                component.split { !$0.isLetter && !$0.isNumber }.filter { !$0.allSatisfy(\.isHexDigit) }
                    .map { String(isVersion($0) ? $0 : $0.filter(\.isLetter)) }.filter { $0.utf8.count > 1 }
            }
        }
        return Set(signatures).count == 1
    }

    /// Whether one name is another with a further word, like `shop_subset_train.csv` beside `shop_train.csv`.
    static func includeQualifiedName(_ paths: [String]) -> Bool {
        let names = Set(paths.map { $0.split { !$0.isLetter && !$0.isNumber } })
        return names.contains { words in
            words.indices.contains { names.contains(Array(words[..<$0] + words[($0 + 1)...])) }
        }
    }

    private static func isVersion(_ word: Substring) -> Bool { word.first == "v" && Int(word.dropFirst()) != nil }

    private static func stem(_ file: String) -> String {
        guard let dot = file.lastIndex(of: "."), !file[dot...].contains("/") else { return file }
        return String(file[..<dot])
    }

    /// Files such as `dev.tok.json` beside `dev.json`, but not `dev.1.json` or `corpus.dev.json`.
    private static func otherVersions(in files: [String]) -> [String] {
        let names = Set(files)
        return files.filter { file in
            let base = base(of: file)
            let original = stem(base) + file.dropFirst(base.count)
            return original != file && names.contains(original) && SplitName.of(original) == SplitName.of(file)
                && base.dropFirst(stem(base).count + 1).allSatisfy { !$0.isNumber }
        }
    }

    /// Files such as `test.csv` beside `test_with_labels.csv`, and `test_unlabeled.csv` beside `test.csv`.
    private static func unlabeledCopies(in files: [String]) -> [String] {
        func starts(of file: String, before marks: [String]) -> [String] {
            marks.compactMap { file.firstRange(of: $0) }.map { String(file[..<$0.lowerBound]) }
        }
        let stems = Set(files.map(stem))
        let extended = Set(files.flatMap { starts(of: $0, before: ["_with_", "_w_"]) })
        return files.filter { file in
            SplitName.of(file) != nil
                && (extended.contains(stem(file))
                    || starts(of: file, before: ["_masked", "_unlabel", "_no_label", "_without_", "_blind"])
                        .contains(where: stems.contains))
        }
    }

    /// Compressed copies of other files, and copies in another format.
    private static func copies(in files: [String]) -> [String] {
        let names = Set(files)
        func rank(_ file: String) -> Int { DataFile.Format(path: file).flatMap(preferredFormats.firstIndex) ?? .max }
        let bestRanks = Dictionary(files.map { (stem($0), rank($0)) }, uniquingKeysWith: min)
        return files.filter { file in
            let isCompressed =
                stem(file) != file && TableFormat.extension(of: stem(file)) == TableFormat.extension(of: file)
            return isCompressed && names.contains(stem(file)) || rank(file) > bestRanks[stem(file)]!
        }
    }
}
