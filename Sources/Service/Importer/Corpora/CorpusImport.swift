internal import DatasetReader
package import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import TableIO
internal import Transcripts

/// Tells the reader of a corpus what an import's project and settings ask for.
final class CorpusImport: ClipDestination {
    typealias Record = CorpusReader.Record

    let set: FileSet
    let project: Project?
    let settings: ImportSettings
    let choices: ClipFields.Choices
    var answers: ItemFields?
    private var fieldNames: Set<String> = []
    private var foundRoles: Set<ClipFields.Role> = []

    /// - Parameter project: nil if there is none yet.
    init(of set: FileSet, into project: Project?, _ settings: ImportSettings) {
        self.set = set
        self.project = project
        self.settings = settings
        choices = ClipFields.Choices(settings.columns)
        var settings = settings
        settings.neighbours = NeighbourFiles(set, for: project)
        answers = project.map { ItemFields(path: set.origin, project: $0, settings: settings) }
    }

    var projectForm: Form? { project?.form }

    var asksForSegments: Bool? { project?.asksForSegments }

    func isLabel(_ value: String) -> Bool {
        guard let answers, answers.project.form.plainKind != .transcription else { return false }
        return (try? answers.clipAnswer(value, row: 0)) != nil
    }

    func readsAsTimedTranscript(_ path: String) -> Bool { TranscriptFormat(detecting: path) != nil }

    func takesAsClips(_ table: Table, of member: String) -> Bool {
        let input = ImportInput(set.path(of: member), named: member, options: settings.tables)
        guard !ImportFormat.detectable.contains(where: { $0.kind == nil && $0.matches(input, settings.subject) }) else {
            return false
        }
        let columns = ItemColumns(table, settings.columns)
        return switch settings.subject {
        case .items: true
        case .predictions: columns.taskReference == nil && columns.source == nil && columns.sourceSHA256 == nil
        case .annotations, .gold: table[settings.columns.task] == nil && columns.taskNumber == nil
        }
    }

    func report(_ fields: ClipFields, of record: Record, in reader: CorpusReader) {
        if fieldNames.count < 1000 { fieldNames.formUnion(record.keys) }
        foundRoles.formUnion(fields.names.keys)
        let (layout, withAnswers) = (reader.layout, form(namedIn: record, fields) == nil)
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
            if let name = fields.names[role] { reader.account.take(name, as: meaning) }
        }
        for name in fields.otherLabels { reader.account.take(name, as: "metadata") }
    }

    /// Refuses a column that the user chose and no record has, and says so if no field holds answers.
    func finish(_ reader: CorpusReader) throws {
        let clips = reader.clips
        guard let project, !clips.isEmpty else { return }
        let known = fieldNames.isEmpty ? "none" : fieldNames.sorted().prefix(30).joined(separator: ", ")
        for role in ClipFields.Role.allCases where role != .audio && !foundRoles.contains(role) {
            guard let name = choices.names[role] else { continue }
            throw ImportError(
                "missing_column", set.origin, field: name, "there is no such column; the clips' columns are: \(known)")
        }
        let isTranscription = project.form.plainKind == .transcription
        let unanswered = clips.count { $0.label ?? (isTranscription ? $0.transcript ?? $0.hypothesis : nil) == nil }
        guard unanswered > 0, project.form.plainQuestion != nil else { return }
        let advice: Message =
            unanswered < clips.count ? "" : "; if one of their columns holds it, choose that (\(known))"
        reader.account.note(
            "\(unanswered) of the rows have no \(Message(isTranscription ? "transcript" : "label"))\(advice)")
    }
}

extension Corpus.Layout {
    /// What its transcripts and labels are taken as. Those of an export were settled, so they are no mere drafts.
    func subject(_ stated: ImportSubject) -> ImportSubject {
        self == .quorum && stated == .items ? .annotations : stated
    }
}

extension NewFieldFile: ClipFile {
    package var localPath: String? { if case .path(let path) = content { path } else { nil } }
}

extension Clip {
    /// The files that filling the form gave the clip.
    var fieldFiles: [NewFieldFile] { files.compactMap { $0 as? NewFieldFile } }
}
