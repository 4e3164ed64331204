internal import DatasetReader
internal import TableIO
internal import Transcripts

extension SetContents {
    /// The members that only repeat another of their name. Whisper writes one transcript in five formats, and the one
    /// with word times and speakers is enough.
    func repeatedTranscripts(encoding: String?) -> Set<String> {
        var repeated: Set<String> = []
        for namesakes in Dictionary(grouping: files, by: { MemberPath.stem(of: $0.member) }).values
        where namesakes.count > 1 {
            var seen: Set<String> = []
            let versions = namesakes.compactMap { version(in: $0, encoding: encoding) }
            for version in versions.sorted(by: { $0.detail > $1.detail }) {
                let characters = version.text.filter { !$0.isWhitespace }
                if !characters.isEmpty, !seen.insert(characters).inserted { repeated.insert(version.member) }
            }
        }
        return repeated
    }

    /// Nil for a file that is no transcript, or is damaged; importing it says why.
    private func version(in file: File, encoding: String?) -> (member: String, text: String, detail: Int)? {
        guard let format = TranscriptFormat(detecting: file.path) else {
            guard MemberPath.fileExtension(of: file.member) == "txt",
                let text = try? set.text(of: file.member, encoding: encoding)
            else { return nil }
            // WhisperX begins each line with its speaker.
            return (file.member, text.replacing(/\[SPEAKER_\d+\]:/, with: ""), 0)
        }
        guard let read = try? TranscriptFile(file.path, format: format, options: TableOptions(encoding: encoding))
        else {
            return nil
        }
        let segments = read.transcripts.flatMap(\.segments)
        let (hasWords, hasSpeakers) = (segments.contains { !$0.words.isEmpty }, segments.contains { $0.speaker != nil })
        return (file.member, segments.map(\.text).joined(), 1 + (hasWords ? 1 : 0) + (hasSpeakers ? 2 : 0))
    }
}
