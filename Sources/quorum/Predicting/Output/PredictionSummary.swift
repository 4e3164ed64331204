import AudioChunker
import DataMeasures
import Exporter
import Foundation
import QuorumCore

/// What `quorum predict` reports. The counts include what earlier runs made of the same inputs.
struct PredictionSummary: Sendable, Encodable {
    /// Why a run ended early.
    struct Stop: Sendable, Encodable, Equatable {
        static let cancelled = Stop(code: "cancelled", message: "The run was stopped; the same command continues it.")

        let code: String
        let message: String
    }

    /// The items or files that failed for one reason.
    struct Failure: Sendable, Encodable {
        let code: String
        var count = 1
        /// The first of them, and what went wrong with it.
        let first: String
        let message: String
    }

    var out: String
    let model: String
    var predicted = 0
    var empty = 0
    private(set) var failed = 0
    /// The predicted and empty items that earlier runs had answered.
    var reused = 0
    /// The failed items that are sent again only on request, because they may have been billed.
    private(set) var needRetryFailed = 0
    private(set) var failures: [Failure] = []
    var usage = Spending()
    var stopped: Stop?
    /// Set if the output is a file of captions.
    var cues: [CaptionFile.Entry]?

    init(out: String, model: String) {
        self.out = out
        self.model = model
    }

    var isComplete: Bool { failed == 0 && stopped == nil }

    var counts: String { "\(predicted) predicted, \(empty) empty, \(failed) failed" }

    var text: String {
        var lines = ["\(out): \(counts)" + (reused > 0 ? " (\(reused) from earlier runs)" : "")]
        if let cues { lines.append("Cues: \(cues.count)") }
        lines += failures.map { "  \($0.count) failed, \($0.count > 1 ? "first " : "")\($0.first): \($0.message)" }
        if needRetryFailed > 0 {
            lines.append("  \(needRetryFailed) of them may have been billed; --retry-failed sends them again.")
        }
        var amounts = ["\(usage.requests) request\(usage.requests == 1 ? "" : "s")"]
        if usage.audioSeconds > 0 { amounts.append(String(format: "%.1f s of audio", usage.audioSeconds)) }
        if usage.inputTokens + usage.outputTokens > 0 {
            amounts.append("\(usage.inputTokens) input and \(usage.outputTokens) output tokens")
        }
        if usage.cost > 0 { amounts.append(String(format: "cost %.4f", usage.cost)) }
        lines.append("Usage in total: " + amounts.joined(separator: ", "))
        // The reasons quote servers and file names.
        return lines.map(TerminalText.plain).joined(separator: "\n")
    }

    /// - Parameter isHeld: Whether only `--retry-failed` sends the item again.
    mutating func add(_ problem: ModelProblem, of subject: PredictionSubject, isHeld: Bool) {
        if isHeld { needRetryFailed += 1 }
        add(Failure(code: problem.code.rawValue, first: subject.location, message: problem.message))
    }

    mutating func add(_ error: ChunkingError) {
        add(Failure(code: error.code.rawValue, first: error.path, message: "\(error.problem); \(error.remedy)"))
    }

    private mutating func add(_ failure: Failure) {
        failed += 1
        guard let index = failures.firstIndex(where: { $0.code == failure.code }) else {
            return failures.append(failure)
        }
        failures[index].count += 1
    }
}

extension PredictionSummary.Stop {
    init(_ problem: ModelProblem) { self.init(code: problem.code.rawValue, message: problem.message) }
}
