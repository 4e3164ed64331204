internal import Consensus
internal import DatasetReader
internal import QuorumCore
internal import TableIO

/// Collects the clips of a set. Each layout, in `Layouts/`, turns its files into records for `add`.
final class CorpusReader {
    typealias Record = [String: JSONTree]

    /// Longer fields are features or the like, and would make each task large.
    private static let maxFieldBytes = 20_000

    let set: FileSet
    let project: Project?
    let settings: ImportSettings
    let extractsRecordings: Bool
    /// The layout of the first manifest.
    var layout: Corpus.Layout?
    var account = ImportAccount()
    /// The members that are accounted for.
    var usedMembers: Set<String> = []
    /// The manifests whose answers are imported after their clips.
    var answerMembers: [String] = []
    /// The split of every record that follows, whatever it says itself.
    var fixedSplit: String?
    /// The language of each ID, for records that do not state theirs.
    var languages: [String: String] = [:]
    private(set) var clips: [Clip] = []

    var answers: ItemFields?
    private var fieldsByNames: [Set<String>: ClipFields] = [:]
    private var fieldNames: Set<String> = []
    private var foundRoles: Set<ClipFields.Role> = []
    private var lastSplit: (member: String, split: String?)?

    init(_ set: FileSet, for project: Project?, _ settings: ImportSettings, extractsRecordings: Bool) {
        self.set = set
        self.project = project
        self.settings = settings
        self.extractsRecordings = extractsRecordings
        var settings = settings
        settings.neighbours = NeighbourFiles(set, for: project)
        answers = project.map { ItemFields(path: set.origin, project: $0, settings: settings) }
    }

    /// Reads the files that list clips.
    func readManifests(among members: [String]) throws {
        guard project?.medium != .text else { return }
        try readKaldi(members)
        try readLhotse(members.filter { !usedMembers.contains($0) })
        try readLibriSpeech(members)
        try readTables(members.filter { !usedMembers.contains($0) })
    }

    /// Refuses a column that the user chose and no record has, and says so if no field holds answers.
    func checkFields() throws(ImportError) {
        guard let project, !clips.isEmpty else { return }
        let known = fieldNames.isEmpty ? "none" : fieldNames.sorted().prefix(30).joined(separator: ", ")
        for role in ClipFields.Role.allCases where role != .audio && !foundRoles.contains(role) {
            guard let name = role.chosenName(in: settings.columns) else { continue }
            throw ImportError(
                "missing_column", set.origin, field: name, "there is no such column; the clips' columns are: \(known)")
        }
        let isTranscription = project.form.plainKind == .transcription
        let unanswered = clips.count { $0.label ?? (isTranscription ? $0.transcript ?? $0.hypothesis : nil) == nil }
        guard unanswered > 0, project.form.plainQuestion != nil else { return }
        let advice: Message =
            unanswered < clips.count ? "" : "; if one of their columns holds it, choose that (\(known))"
        account.note("\(unanswered) of the rows have no \(Message(isTranscription ? "transcript" : "label"))\(advice)")
    }

    /// Marks a member as a part of a corpus.
    func use(_ member: String, as layout: Corpus.Layout) {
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

    func lines(of member: String) throws(ImportError) -> [Substring] {
        try set.lines(of: member, encoding: settings.tables.encoding)
    }

    /// Whether a value is an answer to the project's question, other than a transcript.
    func isLabel(_ value: String) -> Bool {
        guard let answers, answers.project.form.plainKind != .transcription else { return false }
        return (try? answers.clipAnswer(value, row: 0)) != nil
    }

    /// Adds a clip with the fields of a record.
    ///
    /// - Parameter content: nil if the record names its recording.
    func add(_ record: Record, row: Int, of manifest: String, content: Clip.Content? = nil, part: Clip.Part? = nil) {
        let fields = fields(of: record)
        var rest = record
        func take(_ role: ClipFields.Role) -> String? {
            fields.names[role].flatMap { rest.removeValue(forKey: $0)?.nonEmptyCell }
        }
        func peek(_ role: ClipFields.Role) -> JSONTree? { fields.names[role].flatMap { record[$0] } }

        let named = content == nil ? take(.audio).map { JSONTree($0)?["path"]?.text ?? $0 } : nil
        let text = project?.medium == nil && content == nil && named == nil ? peek(.transcript)?.nonEmptyCell : nil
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
        let form = form(namedIn: record, fields)
        if let form {
            do {
                try fill(&clip, of: form, from: record, rest: rest, fields)
            } catch {
                return leaveOut(row: row, of: manifest, "\(error.field ?? "a field"): \(error.message)")
            }
        } else if project?.form.plainKind == .transcription {
            (clip.transcript, clip.hypothesis) = (take(.transcript), take(.hypothesis))
        } else if fields.names[.label] == nil, peek(.transcript)?.nonEmptyCell.map(isLabel) == true {
            // Kaldi and text files have no other place for a label.
            clip.label = take(.transcript)
        } else {
            clip.label = take(.label)
            clip.transcript = peek(.transcript)?.nonEmptyCell
            if case .text(let text) = content { clip.transcript = take(.transcript) ?? text }
        }
        if form == nil { clip.otherFields = json(of: rest) }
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
        let fields = ClipFields(Array(names), settings.columns, kind: project?.form.plainKind) {
            record[$0]?.nonEmptyCell.map(isLabel) ?? false
        }
        // Each record may have other fields.
        if fieldsByNames.count < 1000 { fieldsByNames[names] = fields }
        if fieldNames.count < 1000 { fieldNames.formUnion(names) }
        foundRoles.formUnion(fields.names.keys)
        report(fields, withAnswers: form(namedIn: record, fields) == nil)
        return fields
    }

    private func report(_ fields: ClipFields, withAnswers: Bool) {
        let isTranscription = project?.form.plainKind == .transcription
        let subject = layout?.subject(settings.subject) ?? settings.subject
        let answers: Message = [.annotations: "answers", .gold: "gold answers"][subject] ?? "suggestions"
        let isTextLabel = !isTranscription && fields.names[.label] == nil && [.kaldi, .quorum].contains(layout)
        let roles: [(ClipFields.Role, Message)] = [
            (.transcript, isTranscription || isTextLabel ? answers : "metadata"),
            (.label, isTranscription ? "metadata" : answers),
            (.hypothesis, isTranscription ? "suggestions" : "metadata"),
            (.speaker, "speakers"), (.group, "groups"), (.language, "languages"), (.split, "splits"),
        ]
        for (role, meaning) in roles where withAnswers || ![.transcript, .label].contains(role) {
            if let name = fields.names[role] { account.take(name, as: meaning) }
        }
        for name in fields.otherLabels { account.take(name, as: "metadata") }
    }

    func json(of record: Record) -> String? {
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

extension ItemFields {
    /// A clip's transcript or label in the form in which the project stores it.
    func clipAnswer(_ value: String, fields: String? = nil, row: Int) throws(ImportError) -> String {
        let field = project.form.plainKind == .transcription ? settings.columns.text : settings.columns.label
        var answer = try self.answer(value, row, field)
        if let question = project.form.plainQuestion, question.kind == .multilabel,
            let given = project.form.mainValue(in: answer), CanonicalAnswer.labels(given) == nil
        {
            let labels = question.labels.contains(given) ? [given] : given.split { ",; ".contains($0) }.map(String.init)
            answer = try self.answer(CanonicalAnswer.text(labels: labels), row, field)
        }
        do {
            return try project.question.canonical(answer, in: AnswerContext(metadata: fields, purpose: .prediction))
        } catch {
            throw self.error(row, field, error.reason)
        }
    }
}
