internal import QuorumCore
internal import TableIO

/// Corpora without a manifest: each clip has files of its own name beside it, or its folder is its label.
extension CorpusReader {
    /// The files with a clip's transcript, in order of preference. LibriTTS has the last two.
    private static let textSuffixes = [".lab", ".LAB", ".txt", ".TXT", ".original.txt", ".normalized.txt"]
    /// TIMIT's times of words and phones.
    private static let alignmentSuffixes = [".wrd", ".WRD", ".phn", ".PHN"]
    /// About a minute of speech. A longer text belongs to a long recording, and is aligned with it.
    private static let maxTranscriptBytes = 1000

    func readFolders() throws {
        if projectForm?.soleMedium != .text { try readSamples(among: set.members) }
        if layout == nil { try readLists() }
        let takesClasses = projectForm.map { $0.plainQuestion != nil && $0.plainKind.medium == nil } ?? true
        if layout == nil, takesClasses { try readClassFolders() }
    }

    /// Reads clips with `.txt` or `.lab` files, as the Montreal Forced Aligner takes them, and a WebDataset's samples.
    func readSamples(among members: [String]) throws {
        var samples: [(recording: String, record: Record, files: [String])] = []
        var alignments: [String] = []
        let parallel = parallelTexts(among: members)
        for recording in members where Recording.isRecording(recording) {
            let stem = MemberPath.stem(of: recording)
            let isInShard = recording.contains(".tar/")
            guard isInShard || !hasRecognisersOutput(stem) else { continue }
            var (record, files): (Record, [String]) = ([:], [])
            if isInShard, set.contains(stem + ".json"),
                case .object(let fields)? = JSONTree(try text(of: stem + ".json")),
                fields["segments"] == nil
            {
                (record, files) = (fields, [stem + ".json"])
            }
            let beside = Self.textSuffixes.map { stem + $0 }.filter(set.contains)
            let texts = beside.isEmpty ? [parallel[stem]].compactMap(\.self) : beside
            if let file = texts.first, isInShard || set.size(of: file) <= Self.maxTranscriptBytes {
                // A text file may be wrapped, whereas a shard holds the transcript as it was written.
                let lines = try text(of: file).split(whereSeparator: \.isNewline).map(\.withoutOuterSpace)
                let aligned = Self.alignmentSuffixes.map { stem + $0 }.filter(set.contains)
                let said = Self.withoutSampleRange(lines.joined(separator: " "), isExpected: !aligned.isEmpty)
                if record["text"] == nil { record["text"] = .string(said) }
                alignments += aligned
                files += texts
            }
            if set.contains(stem + ".cls") {
                if record["label"] == nil { record["label"] = .string(try text(of: stem + ".cls").withoutOuterSpace) }
                files.append(stem + ".cls")
            }
            if !files.isEmpty { samples.append((recording, record, files)) }
        }
        leaveOut(files: alignments, "the times of words and phones within a clip are not kept")
        let folders = Set(samples.compactMap { ClassFolders.label($0.recording) })
        for (index, sample) in samples.enumerated() {
            let isInShard = sample.recording.contains(".tar/")
            for file in sample.files { use(file, as: isInShard ? .webdataset : .textPairs) }
            var record = sample.record
            if !isInShard, folders.count > 1, let folder = ClassFolders.label(sample.recording) {
                record[isLabel(folder) ? "label" : "speaker"] = .string(folder)
            }
            add(record, row: index, of: sample.files[0], content: file(sample.recording))
        }
    }

    /// The texts that have a tree of their own, by the stems of their recordings. VCTK has `txt/p225/p225_001.txt` for
    /// `wav48/p225/p225_001_mic1.flac`: the paths differ in one folder, and perhaps in the microphone.
    private func parallelTexts(among members: [String]) -> [String: String] {
        guard projectForm?.plainKind ?? .transcription == .transcription else { return [:] }
        func patterns(_ stem: String) -> [[String]] {
            let parts = MemberPath.components(of: stem)
            return parts.indices.dropLast().suffix(4).map { index in parts.indices.map { $0 == index ? "" : parts[$0] }
            }
        }
        let recorded = Set(set.recordingStems.map(MemberPath.folder))
        var texts: [[String]: [String]] = [:]
        for member in members
        where Self.textSuffixes.contains(where: member.hasSuffix) && !recorded.contains(MemberPath.folder(of: member)) {
            for pattern in patterns(MemberPath.stem(of: member)) { texts[pattern, default: []].append(member) }
        }
        var claims: [String: [String]] = [:]
        for stem in set.recordingStems where !texts.isEmpty {
            let take = String(stem.dropLast(["_mic1", "_mic2"].contains(where: stem.hasSuffix) ? 5 : 0))
            let found = Set([stem, take]).flatMap(patterns).flatMap { texts[$0]?.prefix(2) ?? [] }
            if found.count == 1 { claims[found[0], default: []].append(stem) }
        }
        let certain = claims.filter {
            Set($1.map(MemberPath.folder)).count == 1 && !hasRecognisersOutput(MemberPath.stem(of: $0))
        }
        return Dictionary(uniqueKeysWithValues: certain.flatMap { text, stems in stems.map { ($0, text) } })
    }

    /// Such a recording is no clip, however short the text that the recogniser wrote beside its timed files.
    private func hasRecognisersOutput(_ stem: String) -> Bool {
        [".json", ".srt", ".vtt", ".tsv", ".txt"].map { stem + $0 }.contains { member in
            set.contains(member) && (destination?.readsAsTimedTranscript(set.path(of: member)) ?? showsTimes(member))
        }
    }

    /// Returns whether a file begins like a timed transcript, of whatever format.
    ///
    /// A listing cannot ask `Transcripts`, which would make the Swift libraries depend on the readers of documents.
    private func showsTimes(_ member: String) -> Bool {
        let start = self.start(of: member).lowercased()
        switch MemberPath.fileExtension(of: member) {
        case "json":
            // A list of timed objects. A clip's own metadata may have a `start` too.
            return start.utf8.contains(UInt8(ascii: "["))
                && start.contains(/\[\s*\{[^\]]*"(start\w*|from|timestamp)"\s*:|"segments"\s*:\s*\[/)
        case "txt", "tsv":
            // Captions, a header with times, or two times before a text.
            return start.contains(" --> ")
                || start.utf8.contains(0x09) && start.starts(with: /([^\n]*\t)?start\w*\t|\d+\.\d+\t\d+\.\d+\t/)
        default: return true
        }
    }

    /// TIMIT writes a clip's first and last sample before its text: `0 46797 She had…`.
    private static func withoutSampleRange(_ text: String, isExpected: Bool) -> String {
        let parts = text.split(separator: " ", maxSplits: 2)
        guard parts.count == 3, let first = Int(parts[0]), let last = Int(parts[1]), first < last,
            isExpected || first == 0 && last >= 10_000 && parts[2].first?.isNumber == false
        else { return text }
        return String(parts[2])
    }

    private func readClassFolders() throws {
        let recordings = projectForm?.soleMedium == .text ? [] : set.members.filter(Recording.isRecording)
        guard projectForm?.soleMedium != .audio || !recordings.isEmpty else { return }
        // Other recordings and documents are long, and are cut. Only the project can tell which these are.
        let texts =
            projectForm == nil ? ClassFolders.texts(among: set.members) : set.members.filter(ClassFolders.mayBeText)
        let examples = recordings.isEmpty ? texts : recordings
        let labels = Set(examples.compactMap(ClassFolders.label))
        guard projectForm == nil ? labels.count > 1 : labels.contains(where: isLabel) else { return }
        let fitting = labels.filter { projectForm == nil || isLabel($0) }
        var unlabeled: [String] = []
        for (index, member) in examples.enumerated() {
            guard let label = ClassFolders.label(member), fitting.contains(label) else {
                unlabeled.append(member)
                continue
            }
            use(member, as: .classFolders)
            let content = recordings.isEmpty ? .text(try text(of: member)) : file(member)
            add(["label": .string(label)], row: index, of: member, content: content)
        }
        leaveOut(
            files: unlabeled,
            "not in a folder that is named after one of the labels")
    }

    private func file(_ member: String) -> Clip.Content { .file(path: set.path(of: member), name: member) }

    private func text(of member: String) throws(CorpusError) -> String {
        try set.text(of: member, encoding: options.encoding)
    }
}
