internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import TableIO

/// The clips that a set of files lists, in any of the known layouts.
struct Corpus {
    /// A way of laying out a corpus.
    enum Layout: String {
        case nemo, kaldi, lhotse, librispeech, ljspeech, audiofolder, webdataset, quorum, events
        case list = "clip-list"
        case commonVoice = "common-voice"
        case embedded = "embedded-audio"
        case textPairs = "text-pairs"
        case classFolders = "class-folders"

        /// What its transcripts and labels are taken as. Those of an export were settled, so they are no mere drafts.
        func subject(_ stated: ImportSubject) -> ImportSubject {
            self == .quorum && stated == .items ? .annotations : stated
        }

        /// Completes "read as".
        var title: Message {
            switch self {
            case .nemo: "a NeMo corpus"
            case .kaldi: "a Kaldi data directory"
            case .lhotse: "Lhotse manifests"
            case .librispeech: "a LibriSpeech corpus"
            case .ljspeech: "an LJSpeech corpus"
            case .audiofolder: "a table of clips"
            case .list: "a list of clips"
            case .events: "a table of sound events"
            case .webdataset: "a WebDataset of clips"
            case .quorum: "an export of Quorum"
            case .commonVoice: "a Common Voice corpus"
            case .embedded: "a table with embedded recordings"
            case .textPairs: "clips with a text file each"
            case .classFolders: "a folder for each label"
            }
        }
    }

    let layout: Layout
    /// The question that its answers are for, if it says so.
    let kind: TaskKind?
    var clips: [Clip]
    var account: ImportAccount
    /// The members that are no part of the corpus, and may be data of their own.
    let otherMembers: [String]
    /// The members that describe the clips.
    let manifests: Set<String>

    /// Returns nil if the set lists no clips.
    ///
    /// - Parameters:
    ///   - project: nil if there is none yet.
    ///   - extractsRecordings: Whether to write out embedded recordings, which a preview does not need.
    init?(in set: FileSet, for project: Project?, _ settings: ImportSettings, extractsRecordings: Bool = true) throws {
        let reader = CorpusReader(set, for: project, settings, extractsRecordings: extractsRecordings)
        let export = try set.export()
        kind = export?.folder.kind
        if let export {
            try reader.read(export.folder, at: export.prefix)
        } else {
            try reader.readManifests(among: set.members)
        }
        var hasManifests = reader.layout != nil
        if !hasManifests, export == nil { try reader.readFolders() }
        guard let layout = reader.layout else { return nil }
        if layout == .list { hasManifests = true }
        try reader.checkFields()
        var clips = reader.clips
        var locator = RecordingLocator(in: set)
        locator.locate(&clips, &reader.account)
        var rest = Set(set.members).subtracting(reader.usedMembers)
        for case .file(_, let name) in clips.lazy.map(\.content) { rest.remove(name) }
        let inFields = Set(clips.flatMap(\.files).map(\.content))
        if !inFields.isEmpty { rest = rest.filter { !inFields.contains(.path(set.path(of: $0))) } }
        if hasManifests {
            let recordings = rest.filter(Recording.isRecording)
            let others = rest.filter { !Recording.isRecording($0) }
            reader.account.leaveOut(files: recordings.sorted(), "not listed in a manifest that was read")
            reader.account.leaveOut(files: others.sorted(), "neither a list of clips nor a recording")
        }
        self.layout = layout
        self.clips = clips
        account = reader.account
        manifests = reader.usedMembers
        otherMembers = hasManifests ? reader.answerMembers : rest.sorted()
    }
}

extension FileSet {
    /// The export that the set is, and the folder within the set that holds it.
    func export() throws -> (folder: ExportFolder, prefix: String)? {
        let prefix = commonFolder
        guard !isSingleFile, contains(prefix + ExportFolder.manifestName) else { return nil }
        let folder = MemberPath.folder(of: path(of: prefix + ExportFolder.manifestName))
        return try ExportFolder(String(folder.dropLast())).map { ($0, prefix) }
    }
}
