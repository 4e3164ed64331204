import Foundation
import ModelClient
import QuorumCore
import ServiceRecords

/// The output of `quorum predict` with its journal. Whenever the process ends, the next run can tell from the two what
/// was answered and what may have been billed.
final class PredictionFile {
    typealias State = PredictionJournal.State

    /// Of all runs that wrote the file.
    private(set) var spending = Spending()
    /// By the SHA-256 of the recording.
    private(set) var detectedLanguages: [String: String] = [:]
    /// The places to check in the rows of earlier runs, by the key of their subject.
    private(set) var earlierPlaces: [UInt64: [PlaceToCheck]] = [:]
    private let rows: AppendOnlyFile
    private let journal: AppendOnlyFile
    private let model: String
    private let question: ModelQuestion
    private var states: [UInt64: State] = [:]

    /// Creates the file, or opens it to continue.
    ///
    /// - Throws: `PredictionError` if it has other content, which is then left unchanged.
    init(_ path: String, for header: PredictionJournal.Header, question: ModelQuestion, ids: ItemIDs) throws {
        let journalPath = path + PredictionJournal.suffix
        let earlier = try Self.header(ofJournal: journalPath)
        rows = try AppendOnlyFile(path)
        let difference = earlier.flatMap(header.difference)
        if rows.length > 0 {
            guard earlier != nil else { throw Self.occupied(path, "it exists, and has no journal of quorum predict") }
            if let difference { throw Self.occupied(path, "it was written with a different \(difference)") }
        }
        journal = try AppendOnlyFile(journalPath)
        model = header.model
        self.question = question
        // Removing the output starts afresh.
        if rows.isNew || earlier == nil || difference != nil {
            try journal.truncate(to: 0)
            try journal.append([PredictionJournal.line(of: header)])
        } else {
            let journalLength = try readJournal()
            // A crash may have left half a line in either file.
            try rows.truncate(to: readRows(ids))
            try journal.truncate(to: journalLength)
        }
        removeScratch()
    }

    /// The hidden folder for chunks. It is beside the output, because the temporary folder is often small or in memory.
    static func scratchPath(of path: String) -> String {
        let url = URL(filePath: path)
        return "\(url.deletingLastPathComponent().path)/.\(url.lastPathComponent).chunks"
    }

    /// Returns whether the rows of an earlier run have reasons, or nil if there is no output to continue.
    static func hasReasons(_ path: String) -> Bool? {
        guard FileManager.default.fileExists(atPath: path) else { return nil }
        return (try? header(ofJournal: path + PredictionJournal.suffix))?.hasReasons
    }

    /// Returns what earlier runs made of an item, or `visited` if this run has asked before.
    func visit(_ subject: PredictionSubject) -> State { states.updateValue(.visited, forKey: subject.key) ?? .open }

    func willSend(_ subjects: [PredictionSubject], charging estimate: Spending) throws {
        try record(subjects, subjects.map { _ in .failed(.interrupted) }, estimate)
    }

    /// - Parameter outcomes: nil if the items are still to be sent.
    func didSend(_ subjects: [PredictionSubject], outcomes: [ModelOutcome]?, correction: Spending) throws {
        guard let outcomes else { return try record(subjects, subjects.map { _ in .open }, correction) }
        var lines: [String] = []
        let states = zip(subjects, outcomes).map { subject, outcome -> State in
            switch outcome {
            case .answer(let answer):
                lines.append(subject.row(answer, by: model, to: question))
                return .predicted
            case .empty, .silent:
                if question.form.plainKind == .transcription { lines.append(subject.row(nil, by: model, to: question)) }
                return outcome == .silent ? .silent : .empty
            case .failed(let problem): return .failed(problem.code)
            }
        }
        try rows.append(lines)
        try record(subjects, states, correction)
    }

    func didDetect(_ language: String, in subject: PredictionSubject) throws {
        guard detectedLanguages[subject.sha256] == nil else { return }
        let entry = PredictionJournal.Entry(
            keys: [], states: [], spending: Spending(), languages: [subject.sha256: language])
        try journal.append([PredictionJournal.line(of: entry)])
        detectedLanguages[subject.sha256] = language
    }

    /// Leaves no files behind if the run achieved and cost nothing, as with a wrong address.
    func close() {
        removeScratch()
        guard rows.isNew, rows.length == 0, spending.requests == 0 else { return }
        unlink(rows.path)
        unlink(journal.path)
    }

    private func record(_ subjects: [PredictionSubject], _ states: [State], _ amount: Spending) throws {
        let entry = PredictionJournal.Entry(keys: subjects.map(\.key), states: states, spending: amount)
        try journal.append([PredictionJournal.line(of: entry)])
        spending += amount
    }

    /// - Returns: The length of its complete lines.
    private func readJournal() throws -> Int {
        let lines = try LineReader(journal.path)
        let decoder = JSONDecoder()
        _ = lines.next()
        while let line = lines.next(), lines.isComplete {
            guard let entry = try? decoder.decode(PredictionJournal.Entry.self, from: Data(line.utf8)) else {
                throw Self.occupied(rows.path, "line \(lines.number) of its journal is damaged")
            }
            spending += entry.spending
            detectedLanguages.merge(entry.languages ?? [:]) { first, _ in first }
            // Only a row proves a prediction, so one that was deleted from the output is made again.
            for (key, state) in zip(entry.keys, entry.states) { states[key] = state == .predicted ? .open : state }
        }
        return lines.completeBytes
    }

    /// - Returns: The length of its complete lines.
    private func readRows(_ ids: ItemIDs) throws -> Int {
        let lines = try LineReader(rows.path)
        while let line = lines.next() {
            let row = JSONTree(line)
            if row == nil, !lines.isComplete, line.hasPrefix("{") { break }
            guard let row, row["model"]?.text == model || question.form.columns.contains("model"),
                let subject = PredictionSubject(row: row, form: question.form),
                states[subject.key] != nil
            else { throw Self.occupied(rows.path, "line \(lines.number) is not from the run in its journal") }
            guard !ids.contradicts(subject) else {
                throw Self.occupied(
                    rows.path,
                    "line \(lines.number) has a different text for \(subject.location), or other columns of it")
            }
            if states[subject.key] != .silent { states[subject.key] = row["label"]?.text == "" ? .empty : .predicted }
            if !subject.places.isEmpty { earlierPlaces[subject.key] = subject.places }
            guard lines.isComplete else {
                try rows.append([""])
                return rows.length
            }
        }
        return lines.completeBytes
    }

    private func removeScratch() { try? FileManager.default.removeItem(atPath: Self.scratchPath(of: rows.path)) }

    /// Returns nil if there is no journal yet.
    private static func header(ofJournal path: String) throws -> PredictionJournal.Header? {
        guard FileManager.default.fileExists(atPath: path), let line = try LineReader(path).next() else { return nil }
        guard let header = PredictionJournal.Header(line: line) else {
            throw occupied(path, "it exists, and is not a journal of quorum predict")
        }
        return header
    }

    private static func occupied(_ path: String, _ problem: String) -> PredictionError {
        PredictionError(
            "output_exists", "\(path): \(problem); choose another --out, or remove it",
            path: path)
    }
}
