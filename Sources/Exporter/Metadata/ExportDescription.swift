internal import Crypto
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords
internal import Transcripts

/// Counts of the answers behind an export's labels.
struct AnswerCounts {
    let annotators: Int
    let count: Int
    /// Answers whose annotator had not seen any other answer.
    let blind: Int
}

/// The facts about a finished export that its dataset card, Croissant file and licence file report.
struct ExportDescription {
    let project: Project
    let version: DatasetVersion
    let options: ExportOptions
    let layout: FormatLayout
    let survey: ExportSurvey
    let shards: [Manifest.Shard]
    /// The manifest's other files so far, such as indexes and the lineage.
    let files: [Manifest.File]
    let answers: AnswerCounts
    let measures: MeasuredValues
    let gate: GateResult
    let view: FormView
    /// Where the version's labels from models come from.
    var accepted: [AcceptedLabels] = []
    /// The rows that the version left out to keep a model's labels out of validation and test.
    var omittedModelLabels = 0
    /// nil unless the version was frozen with a judge.
    var judge: JudgedRows?

    var metadataFiles: [(name: String, bytes: [UInt8])] {
        var files: [(name: String, bytes: [UInt8])] = [
            (DatasetCard.fileName, Array(DatasetCard(export: self).markdown.utf8)),
            (Croissant.fileName, Croissant(export: self).json),
        ]
        if let text = licensing.fileText { files.append((Licensing.fileName, Array(text.utf8))) }
        return files
    }

    /// A SHA-256 of the paths and contents of all files but the metadata. Per-example files count through their list.
    var dataHash: String {
        let lines =
            shards.map { ChecksumList.line(path: $0.path, sha256: $0.sha256) }
            + files.map { ChecksumList.line(path: $0.path, sha256: $0.sha256) }
        return SHA256.hash(data: Array(lines.sorted().joined().utf8)).hexadecimal
    }

    var name: String { "\(project.name) \(version.name)" }

    /// The day on which the version was frozen. The day of the export would make its bytes vary.
    var date: String { String(version.createdAt.iso8601.prefix(10)) }

    /// Includes the filter's languages, which may have matched an imported column instead of a source.
    var languageCodes: [String] {
        let languages = survey.languages.union(options.filter.languages).flatMap { Language.all(in: $0) }
        return Set(languages.map(\.code)).sorted()
    }

    var licensing: Licensing {
        Licensing(
            recorded: survey.licences, unlicensedSources: survey.sourcesWithoutLicence.count,
            fallback: options.metadata.licence)
    }
}
