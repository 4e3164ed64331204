internal import QuorumCore

/// Decides whether a folder holds one dataset or several.
extension Arrangement {
    /// The tables that share a template, which are the splits of one dataset.
    private typealias Family = [TableSource]

    /// Tables with fewer rows are documents or single examples, and no datasets.
    private static let minRows = 20
    /// A table with other columns is a side file if it has less than this share of a dataset's bytes.
    private static let maxSideShare = 0.1
    /// The number of tables that are looked into, to decide about all that are named alike.
    private static let sampleSize = 6

    mutating func place(_ sources: [TableSource]) {
        let named = sources.filter { $0.split != nil }
        let unnamed = sources.filter { $0.split == nil }
        // One task among many may have a word such as `test` in its name.
        let isChance =
            Set(named.map(\.split)).count == 1 && 2 * named.count < unnamed.count
            && !named.contains { SplitName.isWholeName(of: $0.name) || $0.liesInSplitFolder }
        guard !named.isEmpty, !isChance else { return placeUnsplit(sources.map(\.withoutSplit)) }
        let anchors = anchors(among: named)
        if anchors.count > 1, !areTiny(anchors) {
            placeSubsets(anchors, among: named)
            // Two files of one split may as well be its parts.
            if named.count == 2, questions.isEmpty { ask(.subsets, about: named.map(\.name)) }
        } else {
            placeSplits(named)
        }
        placeBesideSplits(unnamed)
    }

    /// The families that could each be a dataset of their own.
    private func anchors(among sources: [TableSource]) -> [Family] {
        let families = Dictionary(grouping: sources, by: \.template).sorted { $0.key < $1.key }.map(\.value)
        func isTrained(_ family: Family) -> Bool { family.contains(where: \.isTraining) }
        guard Set(sources.map(\.split)).count > 1 else {
            let isOneFolder = sources.allSatisfy { $0.isTraining && $0.liesInSplitFolder }
            return isOneFolder || sources.contains(where: \.isTopLevelSplit) && sources.count < 3 ? [] : families
        }
        let complete = families.filter { $0.count > 1 }
        let trained = complete.filter(isTrained)
        let anchors = trained.isEmpty && !families.contains(where: isTrained) ? complete : trained
        guard let first = anchors.first else { return [] }
        if anchors.count > 1 {
            // A few documents in the folders of two splits may have the same name.
            return 2 * complete.joined().count < sources.count && first[0].liesInSplitFolder ? [] : anchors
        }
        // Only one of several folders may have training data, as in a benchmark for translated test sets.
        let name = first[0].template.split(separator: "/").last
        let siblings = families.filter { family in
            family[0].template.split(separator: "/").last == name && !family[0].liesInSplitFolder
                && PathFactors.skeleton(of: family[0].template) == PathFactors.skeleton(of: first[0].template)
        }
        return siblings.count > 2 ? siblings : anchors
    }

    private func areTiny(_ families: [Family]) -> Bool {
        let sample = Self.sample(of: families)
        let tiny = sample.count { family in
            family.reduce(0) { $0 + (evidence.head(of: $1)?.rowCount ?? Self.minRows) * $1.files.count } < Self.minRows
        }
        return families.count > 2 && 2 * tiny > sample.count
            && sample.allSatisfy { evidence.canJoin($0[0], sample[0][0]) }
    }

    private static func sample<Element>(of all: [Element]) -> [Element] {
        stride(from: 0, to: all.count, by: max(1, all.count / sampleSize)).prefix(sampleSize).map { all[$0] }
    }

    // MARK: - Tables without splits

    private mutating func placeUnsplit(_ all: [TableSource]) {
        guard all.count > 1 else {
            placements += all.map { Placement(source: $0, split: DataLayout.unnamed) }
            return
        }
        let sources = withoutRepeats(withoutSideFiles(all))
        guard sources.count > 1, !areTiny(sources.map { [$0] }) else {
            if sources.count > 1 { ask(.parts, about: sources.map(\.name)) }
            placements += sources.map { Placement(source: $0, split: DataLayout.unnamed) }
            return
        }
        placeSubsets(sources.map { [$0] }, among: sources)
        let read = placements.map(\.source)
        let heads = read.compactMap(evidence.head)
        let areAlike = 2 * heads.count { $0.resembles(heads[heads.count / 2]) } > heads.count
        let arePlain = read.allSatisfy { DataFile.Format(path: $0.files[0]) == nil }
        let areTexts = arePlain && heads.allSatisfy { $0.names.count == 1 }
        if read.count > 1, read.count == 2 || !areAlike || areTexts,
            !questions.contains(where: { $0.topic == .variants })
        {
            ask(arePlain ? .classes : .subsets, about: read.map(\.name))
        }
    }

    /// Leaves out what is no table, and the small tables whose columns are unlike those of most of the data.
    private mutating func withoutSideFiles(_ sources: [TableSource]) -> [TableSource] {
        let readable = sources.filter { evidence.head(of: $0) != nil }
        let kinds = Dictionary(grouping: readable) { evidence.head(of: $0)!.names.sorted() }.values
        func weight(_ kind: [TableSource]) -> (Int, String) { (kind.map(evidence.size).reduce(0, +), kind[0].name) }
        guard let main = kinds.max(by: { weight($0) < weight($1) }) else { return sources }
        let head = evidence.head(of: main[0])!
        let typicalSize = main.map(evidence.size).sorted()[main.count / 2]
        let patterns = Set(main.count > 1 ? main.map(Self.folderAndExtension) : [])
        func isSmall(_ source: TableSource) -> Bool {
            Double(evidence.size(of: source)) < Self.maxSideShare * Double(typicalSize)
        }
        // Among many unlike tables, a small one is a dataset like the others.
        let areUnlike = main.count == 1 && kinds.count { !$0.allSatisfy(isSmall) } > 3
        return sources.filter { source in
            guard let own = evidence.head(of: source) else {
                // A damaged file among those of the subsets must be reported as damaged.
                return patterns.contains(Self.folderAndExtension(source))
            }
            let isSide = isSmall(source) && !areUnlike || own.isWordList || own.rowCount == 1
            // The first line of a file of texts may have been taken for a header.
            let areTexts = [own, head].allSatisfy { $0.names.count == 1 && !$0.isWordList && $0.rowCount > 1 }
            guard !own.resembles(head), !areTexts, isSide else { return true }
            if own.isWordList || own.rowCount == 1 { leaveOut(source, as: .auxiliary) }
            return false
        }
    }

    private static func folderAndExtension(_ source: TableSource) -> String {
        ClassFolders.folder(of: source.name) + source.name.dropFirst(FileVariants.base(of: source.name).count)
    }

    /// Leaves out a table that is all others together, or else the samples of the largest table.
    private mutating func withoutRepeats(_ sources: [TableSource]) -> [TableSource] {
        guard let largest = sources.max(by: { evidence.size(of: $0) < evidence.size(of: $1) }) else { return sources }
        let others = sources.filter { $0.files != largest.files }
        let contained = others.filter { other in
            evidence.canJoin(other, largest) && evidence.summary(of: largest) != nil
                && 2 * evidence.size(of: other) < 2 * evidence.size(of: largest) - evidence.size(of: largest) / 50
                && evidence.summary(of: other) != nil && evidence.relation(of: other, to: largest) == .copy
        }
        if evidence.combines(contained, in: largest) {
            leaveOut(largest, as: .repeated)
            return others
        }
        for sample in contained { leaveOut(sample, as: .otherVersion) }
        return sources.filter { leftOut[$0.files[0]] == nil }
    }

    // MARK: - Subsets

    /// Finds the pattern of the anchors, and gives every source to the subset that its path names.
    private mutating func placeSubsets(_ anchors: [Family], among sources: [TableSource]) {
        let main = mainGroup(of: anchors)
        var datasets: [String: (values: PathTemplate.Values, sources: [TableSource])] = [:]
        var matcher: PathTemplate.Matcher?
        if main.count > 1 {
            let factors = PathFactors(main.map { $0[0].template })
            let placeholders = placeholders(for: factors, of: main)
            pattern = factors.pattern(with: placeholders)
            matcher = try? PathTemplate.Matcher(pattern!, PathTemplate.Placeholder.allCases, root: "")
            for (index, family) in main.enumerated() {
                let values = Dictionary(uniqueKeysWithValues: placeholders.map { ($1, $0[index]) })
                datasets[values.subsetName, default: (values, [])].sources += family
            }
        } else {
            datasets[""] = ([:], main[0])
        }
        let placed = Set(main.map { $0[0].template })
        var blocks: [Family] = []
        for family in anchors where !placed.contains(family[0].template) {
            if let source = family.first(where: { source in
                main.prefix(Self.sampleSize).joined().contains { repeats(source, $0) }
            }) {
                let owner = Self.owner(of: source, among: datasets)
                if let owner {
                    datasets[owner]!.sources += family
                } else {
                    for each in family { leaveOut(each, as: .otherVersion) }
                }
            } else {
                blocks.append(family)
            }
        }
        let anchored = Set(anchors.map { $0[0].template })
        var strays: [TableSource] = []
        for source in sources where !anchored.contains(source.template) {
            var values = matcher?.values(in: source.files[0])
            values?[.split] = nil
            // `shop_hard_test.csv` is a further split of `shop`, while `bank_test.csv` is a subset without training data.
            if let owner = Self.owner(of: source, among: datasets) {
                datasets[owner]!.sources.append(source)
            } else if let values {
                datasets[values.subsetName, default: (values, [])].sources.append(source)
            } else {
                strays.append(source)
            }
        }
        let mainName = main.count == 1 && !blocks.isEmpty ? Self.blockName(of: main[0]) : nil
        for (_, dataset) in datasets.sorted(by: { $0.key < $1.key }) {
            placeSplits(dataset.sources, values: dataset.values, block: mainName)
        }
        var names = Set(datasets.keys).union([mainName].compactMap(\.self))
        for family in blocks {
            let name = Self.blockName(of: family)
            placeSplits(family, block: names.insert(name).inserted ? name : "\(name)_\(names.count + placements.count)")
        }
        if !blocks.isEmpty, anchors[0][0].split != nil { ask(.subsets, about: ([main[0]] + blocks).map { $0[0].name }) }
        for source in strays { leaveOut(source, as: .otherRows) }
    }

    private func repeats(_ source: TableSource, _ other: TableSource) -> Bool {
        source.split == other.split
            && [.copy, .version, .larger, .overlapping].contains(evidence.relation(of: source, to: other))
    }

    /// The largest group of families that one pattern covers. Of single families, the one with the plainest name wins.
    private func mainGroup(of families: [Family]) -> [Family] {
        let alike = Dictionary(grouping: families) { PathFactors.skeleton(of: $0[0].template) }.values
        let groups = alike.flatMap { group -> [[Family]] in
            // Folders with the same file names belong together, whatever longer names another folder has.
            let byName = Dictionary(grouping: group) { $0[0].template.split(separator: "/").last }.values
            if byName.contains(where: { $0.count > 1 }), PathFactors(group.map { $0[0].template }).plainIndex != nil {
                return Array(byName)
            }
            var rest = group
            var plain: [[Family]] = []
            while rest.count > 1, let index = PathFactors(rest.map { $0[0].template }).plainIndex {
                plain.append([rest.remove(at: index)])
            }
            // `{split}.csv` is the dataset, whatever number of longer names there is beside it.
            guard !plain.contains(where: { $0[0].count > 1 }) else { return plain }
            // The glob of a table's shards is no name for a subset.
            guard PathFactors(rest.map { $0[0].template }).variations.joined().contains(where: FilePattern.isPattern)
            else { return plain + [rest] }
            let sharded = rest.filter { FilePattern.isPattern($0[0].template) }
            let single = rest.filter { !FilePattern.isPattern($0[0].template) }
            return plain + sharded.map { [$0] } + (single.isEmpty ? [] : [single])
        }
        func rank(_ group: [Family]) -> (Int, Int, String) {
            (group.count, -group[0][0].template.count, group[0][0].template)
        }
        return groups.max { rank($0) < rank($1) }!
    }

    /// Decides for each place where the paths differ whether it tells apart other examples or the same ones again.
    private mutating func placeholders(for factors: PathFactors, of families: [Family])
        -> [[String]: PathTemplate.Placeholder]
    {
        var free = PathTemplate.Placeholder.allCases.filter(\.namesSubset)
        var placeholders: [[String]: PathTemplate.Placeholder] = [:]
        let variations = factors.variations
        for values in variations {
            let others = variations.filter { $0 != values }
            let neighbours = Dictionary(grouping: families.indices) { index in others.map { $0[index] } }.values
                .max { ($0.count, $1[0]) < ($1.count, $0[0]) }!
            // A place that always changes together with another, such as an index before a name, adds nothing.
            guard neighbours.count > 1 || placeholders.isEmpty else { continue }
            let sample = Self.sample(
                of: (neighbours.count > 1 ? neighbours : Array(families.indices)).map { families[$0] })
            let areFolds = values.allSatisfy { Folds.name(in: $0) != nil }
            let isVariant = areFolds || areVersions(sample)
            guard let index = free.firstIndex(where: { $0.isVariant == isVariant }) ?? free.indices.first else { break }
            placeholders[values] = free.remove(at: index)
            if isVariant, !areFolds { ask(.variants, about: sample.map { $0[0].name }) }
        }
        return placeholders
    }

    /// Whether most families have the examples of their neighbour, in the same split.
    private func areVersions(_ families: [Family]) -> Bool {
        let pairs = Array(zip(families, families.dropFirst()).prefix(3))
        let recurring = pairs.count { first, second in
            first.sorted { evidence.size(of: $0) < evidence.size(of: $1) }.contains { source in
                second.contains { $0.split == source.split && evidence.recurs(source, in: $0) }
            }
        }
        return 2 * recurring > pairs.count
    }

    /// The subset whose values all occur in a source's path. If there are several, the longest name wins.
    private static func owner(
        of source: TableSource, among datasets: [String: (values: PathTemplate.Values, sources: [TableSource])]
    ) -> String? {
        datasets.filter { _, dataset in
            dataset.values.values.allSatisfy {
                source.name.contains($0) && PathWords.replacing($0, with: "", in: source.name) != nil
            }
        }.keys.max { ($0.count, $0) < ($1.count, $1) }
    }

    /// Names a subset after its path. Parallel files are named after their columns, so their folder is enough.
    private static func blockName(of family: Family) -> String {
        let folder = family[0].isParallel ? ClassFolders.folder(of: family[0].template) : ""
        let path = (folder.isEmpty ? FileVariants.base(of: family[0].template) : folder)
            .replacing(PathTemplate.Placeholder.split.text, with: "")
        let name = path.split { !$0.isLetter && !$0.isNumber }.joined(separator: "_")
        return name.isEmpty ? "default" : name
    }
}

extension TableSource {
    var isTraining: Bool { split.flatMap(QuorumCore.Split.init(name:)) == .train }

    /// Whether the path is no more than a split, as `train.csv` is.
    fileprivate var isTopLevelSplit: Bool { !name.contains("/") && SplitName.isWholeName(of: name) }
}
