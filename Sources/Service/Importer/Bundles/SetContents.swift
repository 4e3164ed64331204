internal import DatasetReader
internal import Documents
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import TableIO
internal import Transcripts

/// The files of a folder, an archive or a manifest of clips, by what an import does with them.
struct SetContents {
    /// A file to import as if it had been named by itself.
    struct File {
        let path: String
        let name: String
        /// Empty for an export of texts, whose whole folder is read.
        let member: String
    }

    private static let maxPreviewedFiles = 20
    private static let descriptions = ["readme", "license", "licence", "copying", "citation", "changelog"]

    let set: FileSet
    let corpus: Corpus?
    /// The recordings and documents to cut.
    private(set) var sources: [String] = []
    private(set) var files: [File] = []
    /// The members that are none of these.
    private(set) var account = ImportAccount()

    /// Returns nil for a file that is neither an archive nor a manifest of clips.
    ///
    /// - Parameters:
    ///   - format: The format that the user stated. It applies to the members, and rules out a corpus.
    ///   - project: nil if there is none yet.
    init?(
        _ path: String, _ format: ImportFormat?, name: String?, for project: Project?, _ settings: ImportSettings,
        isPreview: Bool = false
    ) throws {
        // A table's format makes a zip archive a compressed table.
        if FileSet.isFile(path), format.flatMap({ TableFormat(rawValue: $0.name) }) != nil { return nil }
        do {
            let whole = try FileSet(
                path, named: name, scratchFolder: settings.scratchFolder, readsLocalFiles: settings.readsLocalFiles)
            guard whole != nil || format == nil && FileSet.isFile(path) else { return nil }
            set = whole ?? FileSet(file: path, named: name, settings)
            if format == nil {
                let destination = CorpusImport(of: set, into: project, settings)
                corpus = try Corpus(in: set, options: settings.tables, for: destination, extractsRecordings: !isPreview)
            } else {
                corpus = nil
            }
            guard whole != nil || corpus?.isMeantAsClips(in: project, settings) == true else { return nil }
            if corpus == nil, let export = try set.export() {
                files = [File(path: export.folder.folder, name: set.name, member: "")]
            } else {
                sort(corpus?.otherMembers ?? set.members, for: project)
            }
        } catch let error as CorpusError {
            throw ImportError(error)
        } catch let error as TableError {
            throw ImportError(error)
        } catch let error as DatasetError {
            throw ImportError(error.code, path, error.reason, isDiskFull: error.isDiskFull)
        }
    }

    private mutating func sort(_ members: [String], for project: Project?) {
        let medium = project?.medium
        let form = project?.form
        let hasTable = corpus != nil || members.contains { (try? TableFormat(path: $0)) != nil }
        let namedTypes = hasTable ? form?.fieldsOfCells.map(\.type) ?? [] : []
        let recorded = Set(set.members.filter(Self.isRecording).map(MemberPath.stem))
        var skipped: [Message: [String]] = [:]
        for member in members {
            let fileExtension = MemberPath.fileExtension(of: member)
            let name = MemberPath.stem(of: MemberPath.name(of: member)).lowercased()
            // `train.txt` is a table, and a text that is named after a recording is its transcript.
            let isDocument =
                DocumentFormat(fileName: member) != nil && !recorded.contains(MemberPath.stem(of: member))
                && !(fileExtension == "txt" && SplitWords.ordered.contains(name))
                || TranscriptFormat.captionExtensions.contains(fileExtension) && recorded.isEmpty
            var reason: Message?
            let isPicture = MediaPath.isPicture(member)
            if isPicture && namedTypes.contains(.image) || Self.isRecording(member) && namedTypes.contains(.audio) {
                account.note("its images and recordings were taken only where a row names them")
            } else if isPicture, form?.showsOnlyPicture == true {
                files.append(File(path: set.path(of: member), name: member, member: member))
            } else if let objection = form?.objectionToCutting, isPicture || isDocument || Self.isRecording(member) {
                reason = objection
            } else if Self.isRecording(member) {
                if medium == .text { reason = "the project labels texts" } else { sources.append(member) }
            } else if Self.descriptions.contains(name) {
                reason = "about the data, not a part of it"
            } else if isPicture {
                reason = "images cannot be labeled without a form that shows them"
            } else if FileSet.isArchive(member) {
                reason = "too deep within other archives; unpack those first"
            } else if isDocument, medium != .audio {
                sources.append(member)
            } else {
                files.append(File(path: set.path(of: member), name: member, member: member))
            }
            if let reason { skipped[reason, default: []].append(member) }
        }
        for (reason, files) in skipped.sorted(by: { $0.key < $1.key }) { account.leaveOut(files: files, reason) }
    }

    /// The sound of a video counts too.
    static func isRecording(_ member: String) -> Bool {
        Recording.isRecording(member) || MediaPath.isMedia(member) && !MediaPath.isPicture(member)
    }

    /// Describes the corpus, or else the files that are like the first with rows, or else the recordings and documents.
    func preview(_ previewFile: (String, String?) async throws -> ImportPreview) async throws -> ImportPreview {
        var preview = corpus?.preview
        var failure: (any Error)?
        for file in files.prefix(corpus == nil ? Self.maxPreviewedFiles : 0) {
            do {
                let next = try await previewFile(file.path, file.name)
                if preview == nil { preview = next } else if preview?.tool == next.tool { preview?.merge(next) }
            } catch let error as ImportError {
                failure = failure ?? set.failure(error.code, in: file.member, error.message)
            }
        }
        if files.count > Self.maxPreviewedFiles { preview?.isComplete = false }
        let recordings = sources.count(where: Self.isRecording)
        if preview == nil, !sources.isEmpty {
            let format = ImportFormat.files
            preview = ImportPreview(tool: format.name, columns: ["file"], rows: sources.prefix(10).map { [$0] })
            preview?.readAs = format.title
        }
        if preview == nil, case let pictures = set.members.filter({ MediaPath.isPicture($0) }), !pictures.isEmpty {
            preview = ImportPreview(tool: ImportFormat.picture.name, columns: ["image"], rows: pictures.map { [$0] })
            preview?.readAs = ImportFormat.files.title
            preview?.records = pictures.count
            preview?.form = FormProposal(records: [["image": .string("picture.png")]])
        }
        guard var preview else {
            let reasons: [Message] = ["it holds no recordings, documents or tables"] + account.leftOutLines
            throw failure ?? ImportError("empty", set.origin, reasons.joined(by: "; "))
        }
        preview.recordings += recordings
        preview.files = set.members.count
        if preview.recordings > 0 { preview.media = MediaKind.audio.rawValue }
        return preview
    }
}

extension Corpus {
    /// A table of texts may also name their recordings. If the project takes both, the table stays one of texts unless
    /// it has labels for recordings that are there.
    fileprivate func isMeantAsClips(in project: Project?, _ settings: ImportSettings) -> Bool {
        guard project?.medium == nil, layout != .nemo, settings.columns.audio == ImportColumns().audio,
            clips.contains(where: { $0.transcript != nil })
        else { return true }
        guard clips.contains(where: { $0.label != nil }) else { return project == nil }
        return clips.contains { if case .file = $0.content { true } else { false } }
    }
}
