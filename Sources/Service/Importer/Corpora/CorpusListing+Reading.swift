package import DatasetReader
internal import QuorumCore
package import TableIO

extension CorpusListing {
    /// The other layouts are tables or class folders, which `DatasetReader` reads with all their columns.
    private static let layouts: Set<Corpus.Layout> = [.kaldi, .lhotse, .librispeech, .ljspeech, .list, .textPairs]

    /// Lists a corpus for measuring, with the clips, speakers and splits that an import finds.
    package static func read(_ folder: String, files: [String], options: TableOptions) throws(DatasetError)
        -> CorpusListing?
    {
        let settings = ImportSettings(.items, tables: options)
        let corpus: Corpus?
        do {
            corpus = try Corpus(
                in: FileSet(folder: folder, files: files, settings), for: nil, settings, extractsRecordings: false)
        } catch let error as ImportError {
            throw DatasetError(error.code, error.path + (error.row.map { ":\($0)" } ?? ""), error.message)
        } catch {
            throw DatasetError("unreadable", folder, "cannot be read: \(error)")
        }
        guard let corpus, layouts.contains(corpus.layout) else { return nil }
        let omissions = corpus.account.leftOut.only(.record).lines
        guard !corpus.clips.isEmpty else {
            guard let reason = omissions.first else { return nil }
            throw DatasetError("empty", folder, reason)
        }
        return CorpusListing(
            title: corpus.layout.title.text, table: table(of: corpus.clips), splits: corpus.clips.map(\.split),
            files: corpus.manifests, omissions: omissions.map(\.text))
    }

    private static func table(of clips: [Clip]) -> Table {
        func column(_ name: String, _ cells: [String?]) -> Column {
            let validity = cells.contains(nil) ? cells.map { $0 != nil } : []
            return Column(name: name, storage: .utf8(UTF8Column(cells.map { $0 ?? "" })), validity: validity)
        }
        func path(_ clip: Clip) -> String? {
            switch clip.content {
            case .file(let path, _), .named(let path): path
            case .text: nil
            }
        }
        let parts = clips.map(\.part)
        let known = [
            column("id", clips.map(\.id)),
            column("audio", clips.map(path)),
            column("offset", parts.map { part in part.map { String($0.start) } }),
            column("duration", parts.map { part in part?.end.map { String($0 - part!.start) } }),
            column("text", clips.map(\.transcript)),
            column("label", clips.map(\.label)),
            column("speaker", clips.map(\.speaker)),
            column("group", clips.map(\.group)),
            column("language", clips.map(\.language)),
        ].filter(\.hasValues)
        let fields = clips.map { clip -> [String: JSONTree] in
            if case .object(let members)? = clip.otherFields.flatMap({ JSONTree($0) }) { members } else { [:] }
        }
        let others = Set(fields.flatMap(\.keys)).subtracting(known.map(\.name)).sorted()
        return Table(columns: known + others.map { name in column(name, fields.map { $0[name]?.nonEmptyCell }) })
    }
}
