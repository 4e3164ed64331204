internal import DatasetReader
internal import QuorumCore

extension Corpus {
    private static let maxLabels = 100

    /// Shows the first clips as a table, with the kind of question that the corpus answers.
    var preview: ImportPreview {
        let columns: [(name: String, role: ImportRole?, cell: (Clip) -> String?)] = [
            ("audio", .audio, \.recordingName), ("text", .text, \.transcript), ("label", .label, \.label),
            ("speaker", .group, \.speaker), ("language", nil, \.language), ("split", nil, \.split),
        ]
        let shown = columns.filter { column in clips.contains { column.cell($0) != nil } }
        var preview = ImportPreview(
            tool: layout.rawValue, columns: shown.map(\.name),
            rows: clips.prefix(10).map { clip in shown.map { $0.cell(clip) ?? "" } },
            roles: Dictionary(
                uniqueKeysWithValues: shown.compactMap { column in column.role.map { ($0, column.name) } }))
        let recordings = Set(clips.lazy.filter { $0.recordingName != nil }.map(\.content)).count
        let answers = Set(clips.lazy.compactMap(\.label))
        let sets = answers.compactMap { CanonicalAnswer.labels($0) }
        let labels = sets.isEmpty ? answers : Set(sets.joined())
        var kinds: [TaskKind] = recordings > 0 && clips.contains { $0.transcript != nil } ? [.transcription] : []
        if !labels.isEmpty, labels.count <= Self.maxLabels, labels.allSatisfy({ $0.utf8.count <= 100 }) {
            kinds.append(sets.isEmpty ? .classification : .multilabel)
            preview.labels = labels.sorted()
        }
        if let kind { kinds = [kind] + kinds.filter { $0 != kind } }
        preview.kinds = kinds.map(\.rawValue)
        if recordings > 0 {
            let records = clips.prefix(200).map { $0.otherFields.flatMap { JSONTree($0)?.members } ?? [:] }
            preview.form = FormProposal(records: records, recording: "audio")
        }
        preview.readAs = layout.title
        preview.recordings = recordings
        preview.records = clips.count
        preview.votes = kinds.isEmpty ? 0 : 1
        return preview
    }
}

extension Clip {
    fileprivate var recordingName: String? {
        switch content {
        case .named(let name), .file(_, let name): name
        case .text: nil
        }
    }
}
