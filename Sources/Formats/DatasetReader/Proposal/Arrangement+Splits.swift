internal import QuorumCore

/// Decides which table of one dataset is which split, and what becomes of the others.
extension Arrangement {
    /// The number of further tables that are compared with a split's main table. The others stay in doubt.
    private static let maxCompared = 40

    mutating func placeSplits(_ sources: [TableSource], values: PathTemplate.Values = [:], block: String? = nil) {
        let families = Dictionary(grouping: sources, by: \.template)
        var placed: [(source: TableSource, split: String)] = []
        func rank(_ source: TableSource) -> (Int, Int, Int, Int, String) {
            let isWhole = SplitName.isWholeName(of: source.name)
            let fitsFirst = placed.first.map { evidence.resemble(source, $0.source) } ?? true
            return (
                fitsFirst ? 1 : 0, families[source.template]!.count, isWhole ? 1 : 0, -source.name.count, source.name
            )
        }
        var further: [TableSource] = []
        let bySplit = Dictionary(grouping: sources) { $0.split ?? DataLayout.unnamed }
        for split in bySplit.keys.sorted(by: SplitName.precedes) {
            let own = bySplit[split]!
            if own.count == 1 || areFilesOfSplitFolder(own) {
                placed += own.map { ($0, split) }
                continue
            }
            let ranked = own.sorted { rank($0) > rank($1) }
            let (main, others) = separateMain(of: ranked)
            if main.isTraining {
                placed += ([main] + others).map { ($0, split) }
                if !others.isEmpty { ask(.parts, about: ([main] + others).map(\.name)) }
            } else if families[ranked[0].template]!.count > 1 || SplitName.isWholeName(of: ranked[0].name)
                || others.isEmpty
            {
                placed.append((main, split))
                further += others
            } else {
                further += [main] + others
            }
        }
        var names = Set(placed.map(\.split))
        for source in further.sorted(by: { $0.name < $1.name }) {
            placed.append((source, Self.splitName(of: source, among: further, values: values, taken: &names)))
        }
        for (source, split) in aligningColumns(of: placed, further: Set(further.map(\.name))) {
            placements.append(Placement(source: source, split: split, values: values, block: block))
        }
        let splits = placed.map(\.split)
        for synonyms in QuorumCore.Split.allCases.map({ $0.names.filter(splits.contains) }) where synonyms.count > 1 {
            // `eval` beside `test` is usually the validation split.
            guard Set(synonyms) != ["test", "eval"] else { continue }
            ask(.synonyms, about: placed.filter { synonyms.contains($0.split) }.map(\.source.name))
        }
    }

    /// Whether tables are the documents or topics in a split's folder, which are joined as on the Hugging Face Hub.
    private func areFilesOfSplitFolder(_ sources: [TableSource]) -> Bool {
        func splitFolder(_ source: TableSource) -> [Substring] {
            let components = source.template.split(separator: "/")
            return Array(components.prefix(components.prefix { !$0.contains("{split}") }.count + 1))
        }
        guard sources.allSatisfy(\.liesInSplitFolder), Set(sources.map(splitFolder)).count == 1,
            !sources.contains(where: { SplitName.isWholeName(of: $0.name) })
        else { return false }
        let sorted = sources.sorted { $0.name < $1.name }
        return zip(sorted, sorted.dropFirst()).prefix(Self.maxCompared).allSatisfy { first, second in
            // Only the tables whose names are alike can be versions of each other.
            evidence.canJoin(first, second)
                && !(second.name.hasPrefix(FileVariants.base(of: first.name)) && evidence.recurs(first, in: second))
        }
    }

    /// Chooses a split's main table, and leaves out its copies and versions.
    ///
    /// - Parameter sources: The likeliest main table comes first.
    /// - Returns: The main table, and the tables with other rows.
    private mutating func separateMain(of sources: [TableSource]) -> (main: TableSource, others: [TableSource]) {
        var main = sources[0]
        // `test_with_labels.csv` has all that `test.csv` has.
        if let fuller = sources.dropFirst().prefix(Self.maxCompared).first(where: { addsLabels($0, to: main) }) {
            main = fuller
        }
        var others: [TableSource] = []
        for (index, source) in sources.filter({ $0.files != main.files }).enumerated() {
            switch index < Self.maxCompared ? evidence.relation(of: source, to: main) : .unknown {
            case .copy:
                let (own, full) = (evidence.summary(of: source)!, evidence.summary(of: main)!)
                let lacksLabels = own.rowCount == full.rowCount && !full.addsNothing(to: own)
                leaveOut(source, as: lacksLabels ? .unlabeledCopy : .repeated)
            case .version: leaveOut(source, as: .otherVersion)
            case .larger: leaveOut(source, as: .larger)
            case .overlapping:
                leaveOut(source, as: .otherRows)
                alternatives.append(source)
            case .otherColumns where main.isTraining: leaveOut(source, as: .otherColumns)
            case .otherColumns, .disjoint, .unknown: others.append(source)
            }
        }
        return (main, others)
    }

    private func addsLabels(_ source: TableSource, to main: TableSource) -> Bool {
        guard let own = evidence.summary(of: source), let plain = evidence.summary(of: main),
            own.rowCount == plain.rowCount, plain.addsNothing(to: own), !own.addsNothing(to: plain)
        else { return false }
        let added = own.names.filter { !plain.names.contains($0) || plain.distinctCount(of: $0) == 1 }
        return added.contains { RoleNames.labels.contains(ColumnName.snakeCased($0)) }
            || PathWords.words(of: source.name).contains(where: RoleNames.genericLabels.contains)
    }

    /// Names a further held-out split after the words that set its path apart.
    private static func splitName(
        of source: TableSource, among others: [TableSource], values: PathTemplate.Values, taken: inout Set<String>
    ) -> String {
        let path = values.values.reduce(source.name) { PathWords.replacing($1, with: "", in: $0) ?? $0 }
        let base =
            source.isParallel && !path.contains("_") ? String(path.prefix { $0 != "." }) : FileVariants.base(of: path)
        let components = base.split(separator: "/")
        let name = String(components.last ?? "")
        let isEnough = SplitName.of(name) != nil && !SplitName.isWholeName(of: name + ".csv")
        func joined(_ text: String) -> String {
            text.split { !$0.isLetter && !$0.isNumber }.map(String.init).distinct.joined(separator: "_")
        }
        let numbered = others.indices.map { "\(joined(base))_\($0 + 2)" }
        let candidates: [String] = (isEnough ? [joined(name)] : []) + [joined(base)] + numbered
        return candidates.first { taken.insert($0).inserted }!
    }

    /// Gives the texts of held-out tables the names that they have in training, and leaves out unrelated tables.
    ///
    /// - Parameter further: The names of the tables that are no main splits.
    private mutating func aligningColumns(of placed: [(source: TableSource, split: String)], further: Set<String>)
        -> [(source: TableSource, split: String)]
    {
        guard Set(placed.map(\.split)).count > 1, !placed[0].source.isParallel,
            let base = evidence.head(of: placed[0].source)
        else { return placed }
        var checked = [placed[0].split]
        return placed.compactMap { source, split in
            guard !checked.contains(split) else { return (source, split) }
            checked.append(split)
            guard !source.isParallel else { return (source, split) }
            guard let own = evidence.head(of: source) else {
                // A damaged main split must be reported as damaged.
                guard further.contains(source.name) else { return (source, split) }
                leaveOut(source, as: .unsupported)
                return nil
            }
            var source = source
            source.rename = renames(of: source, like: placed[0].source)
            for (old, new) in source.rename.sorted(by: <) { ask(.renamed, about: [source.name], columns: [old, new]) }
            let sharesTexts = base.textColumns.contains(where: own.names.contains)
            // A table that is named unlike the training data, and has none of its columns, is something else.
            let isUnrelated =
                source.template != placed[0].source.template
                && Set(own.names.map(ColumnName.folded)).isDisjoint(with: base.names.map(ColumnName.folded))
                && (own.names.count != base.names.count || !(own.names + base.names).contains("column_1"))
            guard further.contains(source.name) || isUnrelated, source.rename.isEmpty, !own.resembles(base),
                !sharesTexts
            else {
                return (source, split)
            }
            leaveOut(source, as: .otherColumns)
            return nil
        }
    }

    /// Matches the text columns that only one of two tables has: by their cells, or else if each has just one.
    private func renames(of source: TableSource, like training: TableSource) -> [String: String] {
        var (own, base) = (evidence.head(of: source)!, evidence.head(of: training)!)
        func texts(of table: RowSummary, notIn other: RowSummary) -> [String] {
            let known = Set(other.names.map(ColumnName.folded))
            return table.textColumns.filter { !known.contains(ColumnName.folded($0)) }
        }
        let (wanted, offered) = (texts(of: base, notIn: own), texts(of: own, notIn: base))
        guard !wanted.isEmpty, !offered.isEmpty, !own.names.contains("column_1"), !base.names.contains("column_1")
        else { return [:] }
        (own, base) = (evidence.summary(of: source) ?? own, evidence.summary(of: training) ?? base)
        var renames: [String: String] = [:]
        for new in wanted {
            let counts = offered.filter { renames[$0] == nil }.map { ($0, own.sharedCount(of: $0, with: base, new)) }
            if let best = counts.max(by: { $0.1 < $1.1 }), best.1 > 1 { renames[best.0] = new }
        }
        guard renames.isEmpty, wanted.count == base.textColumns.count else { return renames }
        let varied = wanted.first { 2 * base.distinctCount(of: $0) > base.rowCount }
        return varied.map { [offered[0]: $0] } ?? [:]
    }

    /// Decides about the tables that name no split, beside those that do.
    mutating func placeBesideSplits(_ sources: [TableSource]) {
        let read = placements.map(\.source)
        let lacksTraining = pattern == nil && !read.contains(where: \.isTraining)
        var alike: [TableSource] = []
        for source in sources.prefix(Self.maxCompared) {
            guard let own = evidence.head(of: source) else { continue }
            // A file such as `trainval.csv` is meant to be trained on.
            let mayHoldTest = !source.name.lowercased().contains("train")
            let parts = read.filter { mayHoldTest || $0.split.flatMap(QuorumCore.Split.init(name:)) != .test }
            let hasColumns = read.prefix(Self.maxCompared).contains {
                evidence.head(of: $0).map { Set($0.names) } == Set(own.names)
            }
            if own.isWordList && !hasColumns || own.rowCount == 1 && !hasColumns {
                leaveOut(source, as: .auxiliary)
            } else if read.contains(where: { evidence.head(of: $0)?.resembles(own) == true }),
                evidence.combines(parts, in: source)
            {
                leaveOut(source, as: .repeated)
            } else if hasColumns {
                leaveOut(source, as: .sameColumns)
                alike.append(source)
            }
        }
        // `data.csv` beside `test.csv` is the training data, unless the test rows were drawn from it.
        guard lacksTraining, alike.count == 1, placements.allSatisfy({ $0.block == nil }),
            read.allSatisfy({
                evidence.size(of: $0) < evidence.size(of: alike[0]) && evidence.relation(of: $0, to: alike[0]) != .copy
            })
        else { return }
        for file in alike[0].files { leftOut[file] = nil }
        placements.insert(Placement(source: alike[0], split: "train"), at: 0)
        ask(.training, about: [alike[0].name])
    }
}
