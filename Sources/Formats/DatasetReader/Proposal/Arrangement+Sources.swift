internal import TableIO

/// Finds the files that form one table, and the copies of a table in other formats.
extension Arrangement {
    /// The words after which a number counts the parts of a table.
    private static let partWords: Set = ["part", "shard", "chunk"]
    /// The number of neighbouring files that are compared, to tell shards from versions.
    private static let maxComparedShards = 2

    mutating func sources(of tables: [String], splits: [String: String]) -> [TableSource] {
        var sources = parallelSources(among: tables, splits: splits)
        let parallel = Set(sources.flatMap(\.files))
        let files = withoutCopies(tables.filter { !parallel.contains($0) }, splits: splits)
        let shards = Dictionary(grouping: files) { [Self.glob(ofShard: $0), splits[$0] ?? ""] }
        let sharded = shards.map { key, files in
            TableSource(files: files, split: splits[files[0]], globs: [key[0]])
        }
        sources += withLabelFiles(joiningNumbered(joiningNumbered(sharded, everyNumber: false), everyNumber: true))
        return sources.sorted { $0.files[0] < $1.files[0] }
    }

    private func parallelSources(among tables: [String], splits: [String: String]) -> [TableSource] {
        let sets = Dictionary(grouping: ParallelFiles.candidates(among: tables), by: ParallelFiles.stem)
        return sets.values.map { $0.sorted() }.filter(ParallelFiles.areParallel).map { files in
            // Every split has the texts, but some lack the labels.
            let labels = files.filter { ["label", "tags", "target"].contains(ParallelFiles.column(of: $0)) }
            var source = TableSource(
                files: files, split: splits[files[0]], globs: files.filter { !labels.contains($0) } + labels)
            source.isParallel = true
            return source
        }
    }

    /// Pairs files such as `X_train.csv` and `y_train.csv`.
    private func withLabelFiles(_ sources: [TableSource]) -> [TableSource] {
        Dictionary(grouping: sources) { [ClassFolders.folder(of: $0.name), $0.split ?? ""] }.values.flatMap {
            group -> [TableSource] in
            guard group.count == 2, let pair = LabelFile.pair(in: group.flatMap(\.files)) else { return group }
            let heads = [pair.features, pair.labels].map { evidence.head(of: TableSource(files: [$0], split: nil)) }
            guard let features = heads[0], let labels = heads[1], !Set(labels.names).isSuperset(of: features.names)
            else { return group }
            var source = TableSource(files: [pair.features, pair.labels], split: group[0].split)
            source.isParallel = true
            return [source]
        }
    }

    /// Of the files that differ only in their format, keeps the one that preserves most types.
    private mutating func withoutCopies(_ files: [String], splits: [String: String]) -> [String] {
        let copies = FileVariants.copies(in: files)
        for (copy, original) in copies.sorted(by: <) {
            let sources = [copy, original].map { TableSource(files: [$0], split: splits[$0]) }
            guard let own = evidence.summary(of: sources[0]), let kept = evidence.summary(of: sources[1]) else {
                leftOut[copy] = .otherFormat
                continue
            }
            // Another format may spell all numbers and labels differently, but not only those of a few rows.
            let shared = own.overlap(with: kept)?.ofOwn ?? 1
            let newRows = own.textColumns.isEmpty && shared < 0.5 ? 0 : 1 - shared
            let isLarger = own.rowCount > kept.rowCount + 1 + kept.rowCount / 10
            leftOut[copy] = isLarger ? .larger : newRows > 0.02 ? .otherRows : .otherFormat
        }
        return files.filter { copies[$0] == nil }
    }

    // MARK: - Shards

    /// Returns the glob of all shards of a table if the path says that it is a shard, and otherwise the path.
    ///
    /// Shards are named like `train-00001-of-00004` or `part-3`, have a hash as their name, or lie in Hive partitions.
    private static func glob(ofShard path: String) -> String {
        let components = path.split(separator: "/").map(String.init)
        let folders = components.dropLast().map { folder in
            folder.contains("=") && SplitName.of(folder + "/-") == nil ? folder.prefix { $0 != "=" } + "=*" : folder
        }
        let name = components.last!
        let stem = String(name.prefix { $0 != "." })
        let words = stem.split { !$0.isLetter && !$0.isNumber }
        let pieces = PathWords.pieces(of: stem)
        let start: String?
        if let range = stem.firstRange(of: #/[0-9]+[-_]of[-_][0-9]+/#) {
            start = String(stem[..<range.lowerBound])
        } else if let index = pieces.firstIndex(where: { partWords.contains($0.lowercased()) }),
            pieces[index...].prefix(5).contains(where: { $0.first!.isNumber })
        {
            start = pieces[...index].joined()
        } else if let hash = words.first(where: { $0.count >= 16 && $0.allSatisfy(\.isHexDigit) }) {
            start = String(stem[..<hash.startIndex])
        } else {
            start = folders.contains { $0.hasSuffix("=*") } && SplitName.of(name) == nil ? "" : nil
        }
        guard let start else { return (folders + [name]).joined(separator: "/") }
        // A split may also be named after the number.
        let split = SplitName.of(start) == nil ? pieces.last { SplitWords.exactly($0) != nil } : nil
        let glob = start + "*" + (split.map { $0 + "*" } ?? "") + name.dropFirst(stem.count)
        return (folders + [glob]).joined(separator: "/")
    }

    /// Joins the files of a split that differ only in numbers, if they have the same columns and different rows.
    ///
    /// Numbers that count from 0 or 1 are those of shards. Other numbers, such as years, raise a question.
    ///
    /// - Parameter everyNumber: Whether the names may differ in every number, or only in the last.
    private mutating func joiningNumbered(_ sources: [TableSource], everyNumber: Bool) -> [TableSource] {
        let masked = sources.map { source in
            (source: source, mask: Self.masking(source.name, everyNumber: everyNumber))
        }
        let families = Dictionary(grouping: masked) { TableSource.template(of: $0.mask.glob, split: $0.source.split) }
        return families.sorted { $0.key < $1.key }.flatMap { template, family -> [TableSource] in
            let splits = Dictionary(grouping: family, by: \.source.split).values
                .map { $0.sorted { ($0.mask.number ?? 0, $0.source.name) < ($1.mask.number ?? 0, $1.source.name) } }
                .sorted { $0[0].source.name < $1[0].source.name }
            let several = splits.filter { $0.count > 1 }
            guard !several.isEmpty, several.allSatisfy({ areParts($0.map(\.source)) }) else {
                return family.map(\.source)
            }
            let areCounted = several.allSatisfy { files in
                let numbers = files.compactMap(\.mask.number)
                return [0, 1].contains { numbers == Array($0..<$0 + files.count) }
            }
            // `task1_train` and `task1_test` belong together more than `task1_train` and `task2_train` do.
            let arePaired =
                several.count > 1 && Set(several.map(\.count)).count == 1
                && template.firstRange(of: #/\{split\}[-_./]?\*/#) == nil
            if everyNumber || !areCounted || arePaired { ask(.parts, about: several.joined().map(\.source.name)) }
            return splits.map {
                TableSource(files: $0.flatMap(\.source.files), split: $0[0].source.split, globs: [$0[0].mask.glob])
            }
        }
    }

    /// Replaces numbers in a file's name with `*`. The number of a version or a fold stays.
    private static func masking(_ path: String, everyNumber: Bool) -> (glob: String, number: Int?) {
        let folder = path.lastIndex(of: "/").map { String(path[...$0]) } ?? ""
        let name = String(path.dropFirst(folder.count))
        guard Folds.name(in: name) == nil else { return (path, nil) }
        let base = FileVariants.base(of: name)
        var pieces = PathWords.pieces(of: base)
        let numbers = pieces.indices.filter {
            Int(pieces[$0]) != nil && ($0 == 0 || pieces[$0 - 1].lowercased() != "v")
        }
        let last = numbers.last.flatMap { Int(pieces[$0]) }
        for index in everyNumber ? numbers : numbers.suffix(1) { pieces[index] = "*" }
        return (folder + pieces.joined() + name.dropFirst(base.count), last)
    }

    private func areParts(_ sources: [TableSource]) -> Bool {
        zip(sources, sources.dropFirst()).prefix(Self.maxComparedShards).allSatisfy { first, second in
            evidence.canJoin(first, second) && evidence.mayBeParts(first, second)
        }
    }
}
