package import QuorumCore
package import TableIO

/// The clips that a set of files lists, in any of the known layouts.
package struct Corpus {
    package let layout: Layout
    /// The question that its answers are for, if it says so.
    package let kind: TaskKind?
    package var clips: [Clip]
    package var account: RecordAccount
    /// The members that are no part of the corpus, and may be data of their own.
    package let otherMembers: [String]
    /// The members that describe the clips.
    let manifests: Set<String>

    /// Returns nil if the set lists no clips.
    ///
    /// - Parameters:
    ///   - destination: The import that takes the clips; nil if they are only listed.
    ///   - extractsRecordings: Whether to write out embedded recordings, which a preview does not need.
    package init?(
        in set: FileSet, options: TableOptions, for destination: (any ClipDestination)?, extractsRecordings: Bool
    ) throws {
        let reader = CorpusReader(set, options: options, for: destination, extractsRecordings: extractsRecordings)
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
        try destination?.finish(reader)
        var clips = reader.clips
        var locator = RecordingLocator(in: set)
        locator.locate(&clips, &reader.account)
        var rest = Set(set.members).subtracting(reader.usedMembers)
        for case .file(_, let name) in clips.lazy.map(\.content) { rest.remove(name) }
        let inFields = Set(clips.flatMap(\.files).compactMap(\.localPath))
        if !inFields.isEmpty { rest = rest.filter { !inFields.contains(set.path(of: $0)) } }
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
    package func export() throws -> (folder: ExportFolder, prefix: String)? {
        let prefix = commonFolder
        guard !isSingleFile, contains(prefix + ExportFolder.manifestName) else { return nil }
        let folder = MemberPath.folder(of: path(of: prefix + ExportFolder.manifestName))
        return try ExportFolder(String(folder.dropLast())).map { ($0, prefix) }
    }
}
