internal import Documents
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

extension Importer {
    /// Puts each file after those that it needs: recordings, the turns that cut them, timed transcripts and other
    /// answers, and last the texts that are aligned with those.
    package func inOrder<File>(_ files: [File], name: (File) -> String) -> [File] {
        guard project.medium != .text else { return files }
        func rank(_ name: String) -> Int {
            if FileLocation(path: name).isRecording { return 0 }
            if name.lowercased().hasSuffix(".rttm") { return 1 }
            let isText = DocumentFormat(fileName: name) != nil && project.form.plainKind == .transcription
            return isText ? 3 : 2
        }
        return files.map { (file: $0, rank: rank(name($0))) }.sorted { $0.rank < $1.rank }.map(\.file)
    }
}
