import ModelClient
import QuorumCore
import ServiceRecords
import TextAlignment
import Transcripts

/// The inputs that an output file has no answer to yet, as the queue of a `PredictionLoop`.
actor FileQueue: PredictionQueue {
    private let reader: InputReader
    private let file: PredictionFile
    private let prices: ModelPrices
    private let isPaid: Bool
    private let status: any PredictionStatus
    private let retries: RetryNotices
    /// Whether items are sent again although their request may have been billed.
    private let resendsBilled: Bool
    private let writesPauses: Bool
    /// The SHA-256 of the recordings whose detected language is in the summary.
    private var recordingsWithLanguage: Set<String> = []
    private var summary: PredictionSummary
    private var remarks = RecordingRemarks()
    /// The items that the loop has, by the IDs that it knows them by.
    private var pending: [Int64: InputItem] = [:]
    private var lastID: Int64 = 0
    private var progress = 0.0

    init(
        _ reader: InputReader, into file: sending PredictionFile, summary: PredictionSummary, prices: ModelPrices,
        isPaid: Bool, retriesFailed: Bool, writesPauses: Bool, status: any PredictionStatus, retries: RetryNotices
    ) {
        self.reader = reader
        self.summary = summary
        self.prices = prices
        self.writesPauses = writesPauses
        self.isPaid = isPaid
        self.status = status
        self.retries = retries
        // Leaving the prices out of a later command does not make the model free.
        resendsBilled = retriesFailed || !isPaid && file.spending.cost == 0
        self.file = file
    }

    func nextItems() async throws -> [ModelItem] {
        while let page = try await reader.next() {
            try Task.checkCancellation()
            switch page {
            case .unreadable(let failure, let share):
                summary.add(failure)
                progress += share
            case .items(let items):
                let wanted = items.compactMap(admit)
                showProgress()
                if !wanted.isEmpty { return wanted }
            }
        }
        return []
    }

    func willSend(_ items: [ModelItem], charging estimate: ModelUsage) throws -> Set<Int64> {
        try file.willSend(items.compactMap { pending[$0.id]?.subject }, charging: Spending(estimate, at: prices))
        return []
    }

    func didSend(_ items: [ModelItem], outcomes: [ModelOutcome]?, correction: ModelUsage) throws {
        for (item, outcome) in zip(items, outcomes ?? []) where writesPauses {
            // A chunk without words needs its pauses too, because a person may type what the model missed.
            let text = if case .answer(let answer) = outcome { answer.label } else { "" }
            pending[item.id]?.subject.pauses = item.activity?.moved(by: item.audio?.start ?? 0).pauses(around: text)
        }
        for item in items {
            let start = pending[item.id]?.subject.start ?? 0
            pending[item.id]?.subject.places = item.places.map { $0.moved(by: start) }
        }
        let sent = items.compactMap { pending[$0.id] }
        try file.didSend(sent.map(\.subject), outcomes: outcomes, correction: Spending(correction, at: prices))
        guard let outcomes else { return }
        for item in items { pending[item.id] = nil }
        for (item, outcome) in zip(sent, outcomes) {
            progress += item.share
            if outcome != .silent { note(item, places: item.subject.places) }
            switch outcome {
            case .answer: summary.predicted += 1
            case .empty: summary.empty += 1
            case .silent: noteSilence(of: item)
            case .failed(let problem):
                summary.add(problem, of: item.subject, isHeld: problem.mayBeBilled && isPaid)
            }
        }
        showProgress()
    }

    func didDetect(_ language: String, in item: ModelItem) throws {
        guard let item = pending[item.id] else { return }
        try file.didDetect(language, in: item.subject)
        reportLanguage(of: item)
    }

    func isRetrying(after problem: ModelProblem, in delay: Duration) { retries.report(problem, retryingIn: delay) }

    /// - Parameter stop: Why the run ended early, if it did.
    func close(_ stop: PredictionSummary.Stop?) -> PredictionSummary {
        // A recording of which chunks are still to be sent has speech.
        for item in pending.values { note(item, places: []) }
        summary.places = remarks.places
        for warning in remarks.noSpeechWarnings { status.warn(warning) }
        pending = [:]
        file.close()
        summary.stopped = stop
        summary.usage = file.spending
        return summary
    }

    /// Returns nil if the item is not to be sent.
    private func admit(_ item: InputItem) -> ModelItem? {
        reportLanguage(of: item)
        let state = file.visit(item.subject)
        if [.predicted, .empty].contains(state) { note(item, places: file.earlierPlaces[item.subject.key] ?? []) }
        switch state {
        case .visited: break
        case .predicted:
            summary.predicted += 1
            summary.reused += 1
        case .empty:
            summary.empty += 1
            summary.reused += 1
        case .silent:
            noteSilence(of: item)
            summary.reused += 1
        case .failed(let code) where ModelProblem(code).mayBeBilled && !resendsBilled:
            summary.add(ModelProblem(code), of: item.subject, isHeld: true)
            note(item, places: [])
        case .open, .failed:
            lastID += 1
            pending[lastID] = item
            return ModelItem(
                id: lastID, content: item.content, language: item.language,
                detectedLanguage: file.detectedLanguages[item.subject.sha256])
        }
        progress += item.share
        return nil
    }

    private func note(_ item: InputItem, places: [PlaceToCheck]) {
        if item.medium == .audio { remarks.add(item.subject, places: places, isSilent: false) }
    }

    private func noteSilence(of item: InputItem) {
        summary.addSilentChunk()
        remarks.add(item.subject, places: [], isSilent: true)
    }

    private func reportLanguage(of item: InputItem) {
        let subject = item.subject
        guard let detected = file.detectedLanguages[subject.sha256],
            recordingsWithLanguage.insert(subject.sha256).inserted
        else { return }
        summary.detectedLanguages[detected, default: 0] += 1
        guard let stated = item.language, WhisperLanguage.contradicts(detected: detected, stated: stated) else {
            return
        }
        summary.languageMismatches.append(.init(recording: subject.source, stated: stated, detected: detected))
        let mismatch: Message =
            "it is transcribed as \(stated), but sounds like \(detected); if that is its language, start over with "
            + "\(option: .language, detected)"
        status.warn(PredictionWarning(.language, mismatch, about: subject.source))
    }

    private func showProgress() {
        status.show("\(Int(progress * 100)) %: \(summary.counts)", fraction: min(progress, 1))
    }
}
