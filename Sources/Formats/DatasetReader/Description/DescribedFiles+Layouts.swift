internal import QuorumCore

extension DescribedFiles {
    /// The layout of each subset, in the order of their names.
    ///
    /// - Parameter folder: The folder for which Quorum has proposed the description, if it has.
    func layouts(corpora: DatasetCollection.CorpusReader, proposedFor folder: String? = nil) throws(DatasetError)
        -> [DataLayout]
    {
        var layouts: [DataLayout] = []
        for (name, matches) in subsets.sorted(by: { $0.key < $1.key }) {
            var layout = DataLayout(splits: [], subset: name, variant: matches[0].values.variantName)
            layout.mayDivide = folder != nil || matches.allSatisfy { $0.entry.split == nil }
            let bySplit = Dictionary(grouping: matches, by: \.split)
            for split in matches.map(\.split).distinct {
                try add(bySplit[split]!, as: split, to: &layout, corpora: corpora)
            }
            // Splits keep the order in which the user has listed them.
            if folder != nil || matches.contains(where: { $0.entry.split == nil && !$0.values.isEmpty }) {
                layout.splits.sort { SplitName.precedes($0.name, $1.name) }
                layout.order = []
            }
            if let folder {
                layout.splits = layout.splits.map { split in
                    let files = split.files.sorted()
                    return DataLayout.Split(
                        name: split.name, files: files, origin: files.count == 1 ? files[0] : folder)
                }
            }
            layout.account.readBytes = layout.files.compactMap(FilePattern.size).reduce(0, +)
            try layout.checkSplitNames(in: folder ?? matches[0].path)
            layouts.append(layout)
        }
        return layouts
    }

    private func add(
        _ matches: [Match], as split: String?, to layout: inout DataLayout, corpora: DatasetCollection.CorpusReader
    ) throws(DatasetError) {
        layout.order += [split].compactMap(\.self)
        if matches.count == 1, FilePattern.isFolder(matches[0].path), let corpus = try corpora(matches[0].path, split) {
            return layout.corpora.append(corpus)
        }
        var files: [String] = []
        for match in matches {
            guard FilePattern.isFolder(match.path) else {
                files.append(match.path)
                addEdit(of: match.path, from: match, to: &layout)
                continue
            }
            let inner = try DataLayout.find(match.path, configuration: nil, skipping: skipped)
            guard split == nil || inner.splits.count == 1 else {
                let names = inner.splits.map(\.name).joined(separator: ", ")
                throw DatasetError(
                    "several_splits", match.path, "it holds the splits \(names); name the files or the folder of one")
            }
            for file in inner.files { addEdit(of: file, from: match, to: &layout) }
            guard split == nil else {
                files += inner.files
                layout.account.unread += inner.account.unread
                continue
            }
            layout.splits += inner.splits
            layout.account = layout.account.adding(inner.account)
            layout.notes += inner.notes
        }
        guard !files.isEmpty else { return }
        let origin = matches.map { PathTemplate($0.entry.path).filled(with: $0.values) }.distinct.joined(
            separator: ", ")
        let isListed = matches.allSatisfy { $0.entry.split != nil }
        layout.splits.append(
            DataLayout.Split(
                name: split ?? DataLayout.unnamed, files: isListed ? DataLayout.sources(files) : files.distinct,
                origin: origin))
    }

    private func addEdit(of file: String, from match: Match, to layout: inout DataLayout) {
        let (joins, lacking) = joins(for: match, in: layout.subset)
        layout.notes += lacking.map { "nothing was joined to \(file), because there is not exactly one file \($0)" }
        let isLines = (!match.values.isEmpty || match.entry.line != nil) && FileEdit.isLines(file)
        let label = match.values[.label]
        guard isLines || !joins.isEmpty || !match.entry.rename.isEmpty || label != nil else { return }
        layout.edits[file] = FileEdit(rename: match.entry.rename, joins: joins, label: label, line: match.entry.line)
    }
}
