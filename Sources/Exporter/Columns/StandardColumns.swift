internal import Consensus
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// The columns that an export has by default. A list is empty if its columns do not apply to the content.
struct StandardColumns {
    let project: Project
    let content: ExportSchema.Content

    var audio: [ExportColumn] {
        guard content.hasAudio else { return [] }
        let meaning = ExportSchema.recordingMeaning(sampleRate: content.sampleRate)
        return [
            ExportColumn(
                project.medium == .audio ? project.form.fields[0].name : "audio",
                .audio(sampleRate: content.sampleRate), meaning
            ) {
                record in
                record.media.map { .file($0.bytes, path: "\(record.example.key).\($0.encoding.rawValue)") } ?? .null
            }
        ]
    }

    var texts: [ExportColumn] {
        guard content.hasPassages else { return [] }
        let isPair = project.kind.hasTextPair
        let meaning = isPair ? "the prompt that both texts respond to; may be empty" : "the text that was labeled"
        let passage = ExportColumn(project.kind.passageColumn, .string, meaning) {
            ColumnValue($0.example.passage?.text)
        }
        guard isPair else { return [passage] }
        return [
            passage,
            ExportColumn("a", .string, "the first text of the pair") { ColumnValue($0.example.passage?.pair?.a) },
            ExportColumn("b", .string, "the second text of the pair") { ColumnValue($0.example.passage?.pair?.b) },
        ]
    }

    var answer: ExportColumn {
        let type = ColumnType(project.question.valueType)
        return ExportColumn(project.kind.answerColumn, type, project.questions[0].meaning) {
            ColumnValue(answer: $0.example.answer, as: type)
        }
    }

    var origin: [ExportColumn] {
        [
            ExportColumn("id", .string, "the example's ID, as in `lineage.jsonl`") { .string($0.example.key) },
            ExportColumn("source", .string, "the name of the source file") { .string($0.example.source.filename) },
            ExportColumn("group", .string, "the speaker or other group that stays within one split") {
                .string($0.example.group)
            },
        ]
    }

    var bounds: [ExportColumn] {
        [
            ExportColumn("start", .float64, meaning(ofBound: "start")) { .float64($0.example.bounds.start) },
            ExportColumn("end", .float64, meaning(ofBound: "end")) { .float64($0.example.bounds.end) },
        ]
    }

    /// `bounds` as integers, for content without recordings.
    var byteOffsets: [ExportColumn] {
        [
            ExportColumn("start", .int64, meaning(ofBound: "start")) { .int64(Int64($0.example.bounds.start)) },
            ExportColumn("end", .int64, meaning(ofBound: "end")) { .int64(Int64($0.example.bounds.end)) },
        ]
    }

    var sampleRate: [ExportColumn] {
        guard content.hasAudio else { return [] }
        return [
            ExportColumn("sample_rate", .int64, "the sample rate in Hz") { ColumnValue($0.example.audio?.sampleRate) }
        ]
    }

    var agreement: [ExportColumn] {
        let tolerant = project.form.bareQuestion?.tolerantSupport(of: "the label")
        return [
            ExportColumn("agreement", .float64, "`support` divided by `votes`") {
                .float64($0.example.label.agreement)
            },
            ExportColumn("support", .int64, tolerant ?? "the number of answers that match the label") {
                ColumnValue($0.example.label.support)
            },
            ExportColumn("votes", .int64, "the number of answers when the label was decided") {
                ColumnValue($0.example.label.votes)
            },
        ]
    }

    /// For content with a model's labels.
    var labelSource: [ExportColumn] {
        guard content.hasModelLabels else { return [] }
        return [
            ExportColumn(LabelSource.column, .string, "who gave the label: `people`, an `expert`, a `model` or `gold`")
            {
                .string($0.example.labelSource.rawValue)
            }
        ]
    }

    /// For content with chunks that have a speaker or a channel of their own.
    var voice: [ExportColumn] {
        let speaker = ExportColumn("speaker", .string, ExtraColumn.speaker.summary.text) { .string($0.example.speaker) }
        let channel = ExportColumn("channel", .int64, "the channel of the source, from 0; null for the mix of all") {
            ColumnValue($0.example.audio?.channel)
        }
        return (content.hasSpeakers ? [speaker] : []) + (content.hasChannels ? [channel] : [])
    }

    var metadata: [ExportColumn] {
        guard content.hasMetadata else { return [] }
        return [
            ExportColumn("metadata", .string, "the other columns of the imported table, as JSON") {
                ColumnValue($0.example.chunk.content.metadata)
            }
        ]
    }

    private func meaning(ofBound bound: String) -> String {
        let unit =
            switch (content.hasAudio, content.hasPassages) {
            case (true, true): "seconds for a recording and UTF-8 bytes for a text"
            case (true, false): "seconds"
            case (false, _): "UTF-8 bytes"
            }
        return "the example's \(bound) in the source, in \(unit)"
    }

}
