package import DataMeasures
import DatasetReader
import DurableFiles
package import Exporter
import Foundation
package import LabelStore
package import MediaStorage
import PictureDecoder
import QuorumCore

/// Where the quality gate reports what it is doing, and what it has found.
package protocol GateStatus: Sendable {
    func show(_ step: String, fraction: Double)
    func clear()
    func show(_ result: GateResult, seconds: Double)
}

/// The quality gate of exports, built from the checks of `quorum measure`.
package struct MeasuringGate: ExportGate {
    private static let maxExampleIDs = 3
    private static let textOverlapChecks = Measures.checkIDs(with: .comparesTexts).intersection(
        Measures.checkIDs(with: .findsCopies))
    private static let labelLeakageChecks = Measures.checkIDs(with: .readsLabels).intersection(
        Measures.checkIDs(matching: "leakage"))

    let rules: Gate
    /// The rules as the user wrote them.
    let failOn: String
    /// The user's reason for exporting despite failures, from `--accept`.
    let reason: String?
    let store: LabelStore
    let media: any MediaStore
    let threads: Int
    let status: any GateStatus

    package init(
        rules: Gate, failOn: String, reason: String?, store: LabelStore, media: any MediaStore, threads: Int,
        status: any GateStatus
    ) {
        self.rules = rules
        self.failOn = failOn
        self.reason = reason
        self.store = store
        self.media = media
        self.threads = threads
        self.status = status
    }

    package func check(_ rows: ExportedRows) async throws(ExportError) -> GateResult {
        let start = ContinuousClock.now
        let accepted = try await rows.acceptedProblems()
        var result = GateResult.notChecked
        if !rules.coveredChecks.isEmpty {
            let needsVotes = !rules.coveredChecks.isDisjoint(with: Measures.checkIDs(matching: "labels"))
            // A label that is not written cannot leak, and bad replies are expected to differ from good ones.
            let needless = (rows.holdsLabels ? [] : Self.labelLeakageChecks).intersection(rules.coveredChecks)
                .subtracting(rules.requiredChecks)
            result = try await measure(rows.table(withVotes: needsVotes), without: needless, accepting: accepted)
            if !needless.isEmpty { result.omitted = needless.sorted() }
        }
        if !accepted.isEmpty { result.accepted = accepted.map { GateResult.Accepted($0) } }
        status.show(result, seconds: (ContinuousClock.now - start) / .seconds(1))
        return result
    }

    private func measure(_ table: VersionTable, without needless: Set<String>, accepting accepted: [AcceptedProblem])
        async throws(ExportError) -> GateResult
    {
        let recordings = StoredRecordings(of: table, in: media)
        let profiles = KeptProfiles(of: table, reading: recordings, in: store, threads: threads)
        let result: GateResult
        do {
            let copies = try await ScratchFolder.copyingFields(of: table, from: media)
            defer { copies?.remove() }
            let input = Dataset(table, media: recordings.folder, copies: copies?.path)
            result = try await withTaskCancellationHandler {
                try await withTaskExecutorPreference(BlockingIOExecutor()) {
                    try runChecks(
                        on: input, without: needless, recordings: recordings, profiles: profiles, accepting: accepted)
                }
            } onCancel: {
                recordings.cancel()
            }
        } catch is CancellationError {
            throw ExportError(.cancelled, "export", "it was stopped", remedy: "nothing was written; run it again")
        } catch let error as ExportError where error.code == .checkError {
            throw error
        } catch {
            throw ExportError(
                .badMedia, media.name, "the recordings cannot be read: \(error)",
                remedy: "check the storage, then export again")
        }
        if let path = recordings.unreadable.first {
            throw ExportError(
                .badMedia, path, "the recording cannot be decoded, so the quality gate cannot check it",
                remedy: "restore the file from a backup, then export again")
        }
        return result
    }

    private func runChecks(
        on input: Dataset, without needless: Set<String>, recordings: StoredRecordings, profiles: KeptProfiles,
        accepting accepted: [AcceptedProblem]
    ) throws
        -> GateResult
    {
        // Different recordings of the same words are not a leak, so transcripts are compared only on request.
        let omitted = input.roles.textIsAnswer ? Self.textOverlapChecks.subtracting(rules.requiredChecks) : []
        var settings = MeasureSettings(
            checks: rules.coveredChecks.subtracting(omitted.union(needless)), threads: threads, audio: profiles)
        settings.pictures = FFmpegPictureReader()
        settings.takesSnapshot = false
        settings.promotesChecks = false
        settings.accept(accepted)
        defer { status.clear() }
        let (report, ids) = try Measures.run(input, settings: settings, listingIDs: Self.maxExampleIDs) {
            check, done, count in
            try recordings.checkComplete()
            status.show("Quality gate, check \(done + 1) of \(count): \(check)", fraction: Double(done) / Double(count))
        }
        try recordings.checkComplete()
        // This is no finding, so a reason cannot accept it.
        for check in report.checks {
            guard let error = check.error else { continue }
            throw ExportError(
                .checkError, check.id, "the check stopped with an error (\(error)), so the quality gate cannot pass",
                remedy: "export again, and report the error if it recurs")
        }
        let failures = rules.failures(in: report).map { failure in
            GateResult.Failure(
                check: failure.id, summary: failure.couldRun ? failure.reason : "it could not run: \(failure.reason)",
                examples: ids[failure.id] ?? [])
        }
        var checks = report.checks.compactMap { GateResult.Check($0) }
        if input.splits.count < 2, rules.coveredChecks.contains(GateResult.Check.singleSplit.id) {
            checks.append(.singleSplit)
        }
        return GateResult(failOn: failOn, checks: checks, failures: failures, reason: reason)
    }
}

extension GateResult.Check {
    /// Returns nil for a check that does not apply. A search that has left rows out warns, and says which.
    fileprivate init?(_ result: CheckResult) {
        guard let verdict = GateResult.Verdict(rawValue: result.countedVerdict.rawValue) else { return nil }
        if let omissions = result.omissions {
            let summary = (verdict == .skipped ? "" : "\(result.summary). ") + omissions.dropLast()
            self.init(id: result.id, verdict: verdict == .fail ? .fail : .warn, summary: summary)
            return
        }
        guard verdict != .skipped else { return nil }
        self.init(id: result.id, verdict: verdict, summary: result.summary)
    }
}
