internal import DatasetReader
internal import QuorumCore
internal import TableIO
internal import Transcripts

extension ImportInput {
    /// Whether it is a table of one recording's segments. Lists of clips or events, and answers for items, have times too.
    func isTimedTable(holding subject: ImportSubject) -> Bool {
        guard columns.specified(.audio) == nil, let table = firstRows ?? SegmentTable.firstRows(of: path, options),
            let timed = TimedColumns(table, text: columns.specified(.text))
        else { return false }
        // Without a project, `start` and `end` may be anything, such as offsets in a text.
        guard kind != nil, !timed.isPlainTranscript else { return timed.isPlainTranscript }
        let roles = ItemColumns(table, columns)
        let namesRecordings = table.columns.contains { $0.isBinary || $0.cell(0).map(Recording.isRecording) == true }
        let answersItems = roles.id != nil && (roles.label != nil || roles.annotator != nil || !timed.hasText)
        return !namesRecordings && !answersItems && (roles.taskReference ?? roles.source ?? roles.sourceSHA256) == nil
            && tool(holding: subject) == nil
    }
}
