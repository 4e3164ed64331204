internal import QuorumCore
internal import TableIO

/// The clips of a speech corpus whose files are not tables, such as a Kaldi data directory.
struct CorpusListing {
    /// Completes "read as".
    let title: String
    /// A row for each clip, with the path of its recording in `audio`.
    let table: Table
    /// The split of each row, if it has one.
    let splits: [String?]
    /// The files that describe the clips, relative to the folder.
    let files: Set<String>
    /// A sentence for each kind of entry that could not be used.
    let omissions: [String]

    /// Lists the clips of a folder, given its files as relative paths. Returns nil if the folder is no such corpus.
    init?(_ folder: String, files: [String], options: ReadingOptions) throws(DatasetError) {
        let corpus: Corpus?
        do {
            let set = FileSet(folder: folder, files: files, readsLocalFiles: options.opensPictureFiles)
            corpus = try Corpus(in: set, options: options.tables, for: nil, extractsRecordings: false)
        } catch let error as CorpusError {
            throw DatasetError(error.code, error.path + (error.row.map { ":\($0)" } ?? ""), error.message)
        } catch {
            throw DatasetError("unreadable", folder, "cannot be read: \(error)")
        }
        guard let corpus, corpus.layout.isListed else { return nil }
        let omissions = corpus.account.leftOut.only(.record).lines
        guard !corpus.clips.isEmpty else {
            guard let reason = omissions.first else { return nil }
            throw DatasetError("empty", folder, reason)
        }
        title = corpus.layout.title.text
        table = Self.table(of: corpus.clips)
        splits = corpus.clips.map(\.split)
        self.files = corpus.manifests
        self.omissions = omissions.map(\.text)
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
