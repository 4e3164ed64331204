import LabelStore
import ModelClient
import QuorumCore
import ServiceRecords
import TextAlignment

/// One recording's chunks in order, and what a recogniser heard in it.
package struct Reading {
    let chunks: [PredictionSubject]
    let heard: [TimedText]

    /// Gives each chunk its part of the text in the file `path`.
    ///
    /// - Returns: The JSON Lines to write to `out`, and the report.
    package func align(_ text: String, from path: String, out: String) throws -> (rows: String, report: AlignmentReport)
    {
        let aligned: AlignedText
        do {
            aligned = try AlignedText(text, heard: heard)
        } catch {
            throw PredictionError("mismatch", "\(path): \(error)", path: path)
        }
        let (drafts, wordsOutside) = aligned.drafts(for: chunks.map(\.time))
        let rows = zip(chunks, drafts).map { chunk, draft in
            var answer = ModelAnswer(label: draft.text, score: draft.score, words: draft.words)
            answer.times = zip(draft.words, draft.times).map {
                WordTime(range: $0.start..<$0.end, seconds: $1 - chunk.time.lowerBound)
            }
            return chunk.row(answer, by: Prediction.alignedText, to: .transcription) + "\n"
        }
        return (rows.joined(), AlignmentReport(aligned, drafts: drafts, wordsOutside: wordsOutside, out: out))
    }
}
