internal import QuorumCore
internal import TableIO

/// A split whose rows come from listing a corpus or class folders, and from no table. A distributed job reads it as
/// one part.
enum ListedRows: Codable, Sendable {
    /// The clips of one split of a corpus, or all its clips if the split is nil.
    case corpus(folder: String, split: String?)
    /// Files that are one example each.
    case files([String], haveLabels: Bool)

    func table(options: ReadingOptions) throws(DatasetError) -> Table {
        let (table, path): (Table?, String)
        switch self {
        case .corpus(let folder, let split):
            let corpus = try RawDataset(
                corpusAt: folder, as: split == nil ? DataLayout.unnamed : nil, roles: ColumnRoles(), options: options)
            (table, path) = (corpus?.splits.first { $0.name == split ?? DataLayout.unnamed }?.table, folder)
        case .files(let paths, let haveLabels):
            table = try ClassFolders.table(paths, haveLabels: haveLabels, encoding: options.tables.encoding)
            path = paths[0]
        }
        guard let table else {
            throw DatasetError(
                "changed", path, "it has changed since the job started; leave it unchanged, and start again")
        }
        return table
    }
}

extension PartLayout {
    /// The splits of a dataset in the order of `DatasetFiles.load`, and the account of the rows that are listed.
    static func splits(of layout: DataLayout) -> (splits: [Split], listed: RawDataset) {
        var listed = RawDataset()
        for corpus in layout.corpora { listed.append(corpus) }
        var splits = zip(listed.splits, listed.listedRows).map { Split(name: $0.name, rows: $1, origin: $0.path) }
        let haveLabels = ClassFolders.haveLabels(layout.files)
        for split in layout.splits {
            guard !split.files.isEmpty, !ParallelFiles.areParallel(split.files),
                ClassFolders.areExamples(split.files, haveLabels: haveLabels)
            else {
                splits.append(Split(name: split.name, files: split.files, origin: split.origin))
                continue
            }
            splits.append(
                Split(name: split.name, rows: .files(split.files, haveLabels: haveLabels), origin: split.origin))
            listed.account.add(exampleFiles: split.files, of: split.name)
        }
        return (layout.ordered(splits, by: \.name), listed)
    }
}

extension PartLayout.Split {
    fileprivate init(name: String, rows: ListedRows, origin: String?) {
        self.init(name: name, partCount: 1)
        (listedRows, self.origin) = (rows, origin)
    }
}
