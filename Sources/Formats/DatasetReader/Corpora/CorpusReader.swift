package import QuorumCore
internal import TableIO

/// Collects the clips of a set. Each layout, in `Layouts/`, turns its files into records for `add`.
package final class CorpusReader {
    package typealias Record = [String: JSONTree]

    /// Longer fields are features or the like, and would make each task large.
    private static let maxFieldBytes = 20_000

    let set: FileSet
    let projectForm: Form?
    let options: TableOptions
    let destination: (any ClipDestination)?
    let choices: ClipFields.Choices
    let extractsRecordings: Bool
    /// The layout of the first manifest.
    package var layout: Corpus.Layout?
    package var account = RecordAccount()
    /// The members that are accounted for.
    var usedMembers: Set<String> = []
    /// The manifests whose answers are imported after their clips.
    package var answerMembers: [String] = []
    /// The split of every record that follows, whatever it says itself.
    var fixedSplit: String?
    /// The language of each ID, for records that do not state theirs.
    var languages: [String: String] = [:]
    package private(set) var clips: [Clip] = []

    private var fieldsByNames: [Set<String>: ClipFields] = [:]
    private var lastSplit: (member: String, split: String?)?

    init(_ set: FileSet, options: TableOptions, for destination: (any ClipDestination)?, extractsRecordings: Bool) {
        self.set = set
        self.options = options
        self.destination = destination
        self.extractsRecordings = extractsRecordings
        projectForm = destination?.projectForm
        choices = destination?.choices ?? ClipFields.Choices()
    }

    /// Reads the files that list clips.
    func readManifests(among members: [String]) throws {
        guard projectForm?.soleMedium != .text else { return }
        try readKaldi(members)
        try readLhotse(members.filter { !usedMembers.contains($0) })
        try readLibriSpeech(members)
        try readTables(members.filter { !usedMembers.contains($0) })
    }

    /// Marks a member as a part of a corpus.
    package func use(_ member: String, as layout: Corpus.Layout) {
        usedMembers.insert(member)
        self.layout = self.layout ?? layout
    }

    func leaveOut(files: [String], _ reason: Message) {
        usedMembers.formUnion(files)
        account.leaveOut(files: files, reason)
    }

    func leaveOut(row: Int, of manifest: String, _ reason: Message) {
        account.records += 1
        account.leftOut.add(.record, row: row, of: manifest, reason)
    }

    func lines(of member: String) throws(CorpusError) -> [Substring] {
        try set.lines(of: member, encoding: options.encoding)
    }

    /// Returns about the first 64 KB of a member as text, or nothing if the member is binary or cannot be read.
    func start(of member: String) -> String {
        (try? TableReader.readStart(set.path(of: member), length: 64 << 10, encoding: options.encoding)) ?? ""
    }

    func isLabel(_ value: String) -> Bool { destination?.isLabel(value) ?? false }

    /// Adds a clip with the fields of a record.
    ///
    /// - Parameter content: nil if the record names its recording.
    package func add(
        _ record: Record, row: Int, of manifest: String, content: Clip.Content? = nil, part: Clip.Part? = nil
    ) {
        let fields = fields(of: record)
        var rest = record
        func take(_ role: ClipFields.Role) -> String? {
            fields.names[role].flatMap { rest.removeValue(forKey: $0)?.nonEmptyCell }
        }
        func peek(_ role: ClipFields.Role) -> JSONTree? { fields.names[role].flatMap { record[$0] } }

        let named = content == nil ? take(.audio).map { JSONTree($0)?["path"]?.text ?? $0 } : nil
        let text =
            projectForm?.soleMedium == nil && content == nil && named == nil ? peek(.transcript)?.nonEmptyCell : nil
        guard let content = content ?? named.map(Clip.Content.named) ?? text.map(Clip.Content.text) else {
            return leaveOut(row: row, of: manifest, "it names no recording")
        }
        if case .text(let text) = content, text.allSatisfy(\.isWhitespace) {
            return leaveOut(row: row, of: manifest, "it has no text")
        }
        var clip = Clip(manifest: manifest, row: row, content: content, part: part)
        if layout == .nemo, part == nil, let duration = record["duration"]?.finiteNumber, duration > 0 {
            // NeMo reads no more than this, even without an offset.
            clip.statedPart = Clip.Part(end: duration)
        }
        if fixedSplit == nil, let start = peek(.start), let end = peek(.end) {
            if let start = start.seconds, let end = end.seconds {
                clip.statedPart = Clip.Part(start: start, end: end)
            } else if part == nil {
                clip.hasUnreadableTimes = (start.nonEmptyCell ?? end.nonEmptyCell) != nil
            }
        }
        if let part, !(part.start >= 0 && part.end.map { $0.isFinite && $0 > part.start } ?? true) {
            return leaveOut(row: row, of: manifest, "its times are negative, reversed or equal")
        }
        (clip.id, clip.annotator, clip.speaker, clip.group) = (
            take(.id), take(.annotator), take(.speaker), take(.group)
        )
        (clip.language, clip.split) = (take(.language) ?? clip.id.flatMap { languages[$0] }, take(.split))
        clip.split = fixedSplit ?? clip.split ?? split(of: manifest)
        do {
            if try destination?.fill(&clip, from: record, rest: rest, fields, in: self) == true { return append(clip) }
        } catch {
            return leaveOut(row: row, of: manifest, "\(error.field ?? "a field"): \(error.message)")
        }
        if projectForm?.plainKind == .transcription {
            (clip.transcript, clip.hypothesis) = (take(.transcript), take(.hypothesis))
        } else if fields.names[.label] == nil, peek(.transcript)?.nonEmptyCell.map(isLabel) == true {
            // Kaldi and text files have no other place for a label.
            clip.label = take(.transcript)
        } else {
            clip.label = take(.label)
            clip.transcript = peek(.transcript)?.nonEmptyCell
            if case .text(let text) = content { clip.transcript = take(.transcript) ?? text }
        }
        clip.otherFields = json(of: rest)
        append(clip)
    }

    private func append(_ clip: Clip) {
        account.records += 1
        clips.append(clip)
    }

    private func split(of manifest: String) -> String? {
        if let lastSplit, lastSplit.member == manifest { return lastSplit.split }
        // The name of a clip says nothing about its split.
        var split = set.split(of: manifest, byFileName: ![.textPairs, .classFolders, .webdataset].contains(layout))
        if split == nil, layout == .librispeech {
            split = ([set.name] + MemberPath.components(of: set.commonFolder)).last {
                $0.contains("-") && Split(name: $0) != nil
            }
        }
        lastSplit = (manifest, split)
        return split
    }

    private func fields(of record: Record) -> ClipFields {
        let names = Set(record.keys)
        if let known = fieldsByNames[names] { return known }
        let fields = ClipFields(Array(names), choices, kind: projectForm?.plainKind) {
            record[$0]?.nonEmptyCell.map(isLabel) ?? false
        }
        // Each record may have other fields.
        if fieldsByNames.count < 1000 { fieldsByNames[names] = fields }
        destination?.report(fields, of: record, in: self)
        return fields
    }

    package func json(of record: Record) -> String? {
        var fields = record.filter { $0.value != .null && $0.value != .string("") }
        // Quorum's exports keep imported fields together.
        if let nested = fields["metadata"], case .object(let members) = nested.text.flatMap({ JSONTree($0) }) ?? nested
        {
            fields["metadata"] = nil
            fields.merge(members) { own, _ in own }
        }
        for (name, value) in fields {
            if value.numeral == nil, (value.text ?? value.json).utf8.count > Self.maxFieldBytes {
                account.leaveOut(field: name, "it is longer than \(Self.maxFieldBytes) bytes")
                fields[name] = nil
            } else if !value.hasOnlyStrictNumbers {
                fields[name] = .string(value.json)
            }
        }
        return fields.isEmpty ? nil : JSONTree.object(fields).json
    }
}
