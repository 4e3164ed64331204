internal import QuorumCore
package import TableIO

/// Detects labels that are transcripts, which should be compared word by word.
///
/// Transcripts average at least three words (counted as spaces + 1) and, unlike class names, rarely repeat across
/// tasks.
package enum TranscriptLabels {
    private static let (minAverageWords, minDistinctPerTask) = (3.0, 0.5)

    package static func areTranscripts(_ labels: Column, tasks: Column) -> Bool {
        guard case .utf8(let texts) = labels.storage else { return false }
        var (spaces, answers) = (0, 0)
        for row in 0..<texts.count where !labels.isNull(row) {
            answers += 1
            let bytes = texts.cell(row)
            let characters = WordBreaks.mayBreak(bytes) ? WordBreaks.words(in: texts.string(row)).count : 0
            // A word of a script without spaces has about two characters.
            spaces += max(bytes.count { $0 == 0x20 }, characters / 2 - 1)
        }
        guard answers > 0, Double(spaces) >= Self.minAverageWords * Double(answers) - Double(answers) else {
            return false
        }
        return Double(ValueCodes([labels]).count) >= minDistinctPerTask * Double(ValueCodes([tasks]).count)
    }
}
