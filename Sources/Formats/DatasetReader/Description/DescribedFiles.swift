internal import QuorumCore
internal import TableIO

/// The files and folders that a description names, by subset.
struct DescribedFiles {
    /// A path that an entry matches.
    struct Match {
        let entry: DatasetDescription.Entry
        let path: String
        var values: PathTemplate.Values

        /// Nil if neither the entry nor the path names a split.
        var split: String? { entry.split ?? values[.split].flatMap(SplitWords.exactly) }

        fileprivate var subsetValues: PathTemplate.Values { values.filter(\.key.namesSubset) }
    }

    /// The only dataset of a description without subsets has an empty name.
    private(set) var subsets: [String: [Match]] = [:]
    /// The canonical paths of the files that `skip` names, or that an override has replaced.
    private(set) var skipped: Set<String>
    /// The files that each join can stand for.
    private(set) var joinFiles: [DatasetDescription.Join: Set<String>] = [:]
    private let description: DatasetDescription

    init(_ description: DatasetDescription) throws(DatasetError) {
        self.description = description
        skipped = Self.files(matching: description.skipped)
        for join in description.joins + description.entries.flatMap(\.joins) {
            do {
                joinFiles[join] = Set(try PathTemplate(join.path).matches().map(\.path))
                if let missing = joinFiles[join]!.first(where: { !FilePattern.exists($0) }) {
                    throw DatasetError("missing_file", missing, "no file matches; check the folder and the pattern")
                }
            } catch {
                throw join.line.locating(error as! DatasetError)
            }
        }
        let matches = try matches()
        place(matches.filter { $0.entry.subset == nil })
        let overriding = Dictionary(grouping: matches.filter { $0.entry.subset != nil }) { $0.entry.subset! }
        for key in description.entries.compactMap(\.subset).distinct { override(key, with: overriding[key] ?? []) }
        for (name, matches) in subsets.sorted(by: { $0.key < $1.key }) {
            do { try DataLayout.checkSubsetName(name) } catch { throw matches[0].entry.line.locating(error) }
        }
    }

    /// The canonical paths of the files that patterns match. A folder stands for all files in it.
    static func files(matching patterns: [String]) -> Set<String> {
        let paths = patterns.flatMap { pattern -> [String] in
            let matches = PathTemplate(pattern).placeholders.isEmpty ? nil : try? PathTemplate(pattern).matches()
            return matches?.map(\.path) ?? (try? FilePattern.files(pattern)) ?? []
        }
        let files = paths.flatMap { FilePattern.isFolder($0) ? (try? FilePattern.files($0 + "/**")) ?? [] : [$0] }
        return Set(files.map(ReadingAccount.canonical))
    }

    /// A pattern leaves out the files that are skipped or joined, and `data` also those that are named for a split.
    private func matches() throws(DatasetError) -> [Match] {
        var all: [Match] = []
        for entry in description.entries {
            do {
                all += try PathTemplate(entry.path).matches().map { Match(entry: entry, path: $0, values: $1) }
            } catch {
                throw entry.line.locating(error)
            }
        }
        let taken = skipped.union(joinFiles.values.joined().map(ReadingAccount.canonical))
        let ofSplits = Set(all.filter { $0.entry.split != nil }.map(\.path))
        let kept = all.filter { match in
            let isTaken = !taken.isEmpty && taken.contains(ReadingAccount.canonical(match.path))
            return !isTaken && (match.entry.split != nil || !ofSplits.contains(match.path))
        }
        let used = Set(kept.map(\.entry.path))
        if let entry = description.entries.first(where: { !used.contains($0.path) }) {
            throw entry.line.locating(
                DatasetError(
                    "missing_file", entry.path, "other lines skip or use all files that match; remove one of the lines")
            )
        }
        return kept
    }

    /// An entry with fewer placeholders, such as one test file for several seeds, belongs to every subset that it fits.
    private mutating func place(_ matches: [Match]) {
        let keys = matches.map(\.subsetValues).distinct
        var extensions: [PathTemplate.Values: [PathTemplate.Values]] = [:]
        for placeholders in Set(keys.map { Set($0.keys) }) {
            for key in keys where placeholders.isStrictSubset(of: key.keys) {
                extensions[key.filter { placeholders.contains($0.key) }, default: []].append(key)
            }
        }
        for match in matches {
            for key in extensions[match.subsetValues]?.filter({ extensions[$0] == nil }) ?? [match.subsetValues] {
                var placed = match
                placed.values.merge(key) { own, _ in own }
                subsets[key.subsetName, default: []].append(placed)
            }
        }
    }

    /// Gives the subsets that match a key the files of its block, or else adds a subset of that name.
    private mutating func override(_ key: String, with matches: [Match]) {
        let existing = subsets[key] != nil ? [key] : subsets.keys.filter { SubsetPattern.matches(key, $0) }
        var added: [String: [Match]] = [:]
        let ownNames = matches.map(\.values.subsetName)
        let isRestricted = ownNames.contains { SubsetPattern.matches(key, $0) }
        for (match, name) in zip(matches, ownNames) {
            let names =
                name.isEmpty
                ? existing.isEmpty ? [key] : existing
                : isRestricted ? SubsetPattern.matches(key, name) ? [name] : [] : [key + "/" + name]
            for name in names { added[name, default: []].append(match) }
        }
        for (name, matches) in added {
            let splits = Set(matches.map(\.split))
            let isReplaced = { (match: Match) in splits.contains(nil) || splits.contains(match.split) }
            let earlier = subsets[name] ?? []
            skipped.formUnion(earlier.filter(isReplaced).map { ReadingAccount.canonical($0.path) })
            subsets[name] = earlier.filter { !isReplaced($0) } + matches
        }
    }

    /// The joins for one file of a subset, with their placeholders filled in. `lacking` has those without a file.
    func joins(for match: Match, in subset: String) -> (found: [DatasetDescription.Join], lacking: [String]) {
        let overriding = description.joins.filter { $0.subset.map { SubsetPattern.matches($0, subset) } ?? false }
        let general = overriding.isEmpty ? description.joins.filter { $0.subset == nil } : overriding
        var values = match.values
        values[.split] = values[.split] ?? match.entry.split
        var found: [DatasetDescription.Join] = []
        var lacking: [String] = []
        for join in match.entry.joins + general {
            var filled = join
            filled.path = PathTemplate(join.path).filled(with: values)
            let files = FilePattern.exists(filled.path) ? [filled.path] : (try? FilePattern.files(filled.path)) ?? []
            guard files.count == 1, FilePattern.exists(files[0]) else {
                lacking.append(filled.path)
                continue
            }
            filled.path = files[0]
            found.append(filled)
        }
        return (found, lacking)
    }
}
