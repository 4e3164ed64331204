import AudioChunker
import Exporter
import Foundation
import QuorumCore
import ServiceRecords

/// What `quorum predict` reports. The counts include what earlier runs made of the same inputs.
package struct PredictionSummary: Sendable, Encodable {
    /// Why a run ended early.
    package struct Stop: Sendable, Encodable, Equatable {
        package static let cancelled = Stop(
            code: "cancelled", message: "The run was stopped; the same command continues it.")

        package let code: String
        package let message: String
    }

    /// The items or files that failed for one reason.
    struct Failure: Sendable, Encodable {
        let code: String
        var count = 1
        /// The first of them, and what went wrong with it.
        let first: String
        let message: String
    }

    /// A recording in which the model heard another language than the stated one.
    struct LanguageMismatch: Sendable, Encodable {
        let recording: String
        let stated: String
        let detected: String
    }

    struct CaptionedFile: Sendable, Encodable {
        let recording: String
        let out: String
        let cues: Int
        let places: [RecordingRemarks.Place]
        let warnings: [PredictionWarning]
    }

    /// The most places, and recordings without speech, that the text lists.
    private static let maxListed = 20

    var out: String
    private(set) var model: String
    var predicted = 0
    var empty = 0
    /// The chunks that are empty because nobody speaks in them.
    private(set) var silent = 0
    private(set) var failed = 0
    /// The predicted and empty items that earlier runs had answered.
    var reused = 0
    /// The failed items that are sent again only on request, because they may have been billed.
    private(set) var needRetryFailed = 0
    private(set) var failures: [Failure] = []
    var usage = Spending()
    /// One for each table whose columns Quorum chose.
    var columns: [SentColumns]?
    package var stopped: Stop?
    /// Set if the output is a file of captions.
    var cues: [CaptionFile.Entry]?
    /// The stored form of the `CaptionTranscript` behind the cues, if a server asked for the captions.
    var transcript: String?
    /// The captions that this run wrote for several recordings, and those that it left because they exist.
    var files: [CaptionedFile]?
    var existing: [String]?
    /// The number of recordings in each language.
    var detectedLanguages: [String: Int] = [:]
    var languageMismatches: [LanguageMismatch] = []
    var places: [RecordingRemarks.Place] = []
    /// Everything that the run has warned of. The command takes these from its `WarningLog`.
    package var warnings: [PredictionWarning] = []

    init(out: String, model: String) {
        self.out = out
        self.model = model
    }

    package var isComplete: Bool { failed == 0 && stopped == nil }

    var counts: String { "\(predicted) predicted, \(empty) empty, \(failed) failed" }

    package var lines: [String] {
        var lines = ["\(out): \(counts)" + (reused > 0 ? " (\(reused) from earlier runs)" : "")]
        if let cues { lines.append("Cues: \(cues.count)") }
        lines += (files ?? []).map { "  \($0.out): \($0.cues) cue\($0.cues == 1 ? "" : "s")" }
        lines += (existing ?? []).map { "  \($0): it exists and was kept; --overwrite replaces it" }
        if silent > 0 {
            lines.append("Chunks without speech, which got no words: \(silent) (--all-chunks transcribes them)")
        }
        lines += Self.list(warnings.filter { $0.code == .noSpeech }.map(\.text))
        if !places.isEmpty { lines += ["Places to check: \(places.count)"] + Self.list(places.map(\.line)) }
        if !detectedLanguages.isEmpty {
            lines.append("Detected language: " + detectedLanguages.keys.sorted().joined(separator: ", "))
        }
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
        return lines
    }

    private static func list(_ entries: [String]) -> [String] {
        let rest = entries.count > maxListed ? ["and \(entries.count - maxListed) more, which --json lists"] : []
        return (entries.prefix(maxListed) + rest).map { "  " + $0 }
    }

    mutating func addSilentChunk() {
        empty += 1
        silent += 1
    }

    /// Adds the run of one of several recordings.
    mutating func add(_ other: PredictionSummary) {
        model = other.model
        predicted += other.predicted
        empty += other.empty
        silent += other.silent
        reused += other.reused
        needRetryFailed += other.needRetryFailed
        usage += other.usage
        languageMismatches += other.languageMismatches
        places += other.places
        detectedLanguages.merge(other.detectedLanguages, uniquingKeysWith: +)
        for failure in other.failures { add(failure) }
        stopped = other.stopped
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
        failed += failure.count
        guard let index = failures.firstIndex(where: { $0.code == failure.code }) else {
            return failures.append(failure)
        }
        failures[index].count += failure.count
    }
}

extension PredictionSummary.Stop {
    init(_ problem: ModelProblem) { self.init(code: problem.code.rawValue, message: problem.message) }
}
