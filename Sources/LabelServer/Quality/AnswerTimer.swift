import LabelStore
import QuorumCore

/// Works out how long one annotator's consecutive answers took.
struct AnswerTimer: Sendable {
    /// If an answer took longer, the annotator was probably away.
    private static let maxSeconds = 600.0

    private var lastSubmission: Timestamp?

    /// Returns nil for an imported answer, which has no timing, and for one that followed a break.
    mutating func seconds(for answer: EvaluatedAnswer) -> Double? {
        guard answer.submittedAt > answer.assignedAt else { return nil }
        defer { lastSubmission = answer.submittedAt }
        return Self.seconds(from: answer.assignedAt, to: answer.submittedAt, previousSubmission: lastSubmission)
    }

    /// Times an answer for which the annotator's previous submission is known.
    static func seconds(from assignedAt: Timestamp, to submittedAt: Timestamp, previousSubmission: Timestamp?)
        -> Double?
    {
        guard submittedAt > assignedAt else { return nil }
        // Tasks are leased ahead of time, so work on one starts no earlier than the previous submission.
        let start = max(previousSubmission ?? assignedAt, assignedAt)
        let elapsed = Double(submittedAt.milliseconds - start.milliseconds) / 1000
        return (0...maxSeconds).contains(elapsed) ? elapsed : nil
    }
}

extension [Double] {
    /// nil for an empty array.
    var median: Double? {
        guard !isEmpty else { return nil }
        let sorted = sorted()
        return (sorted[(count - 1) / 2] + sorted[count / 2]) / 2
    }
}
