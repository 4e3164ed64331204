internal import Consensus
internal import LabelStore
internal import QuorumCore

/// Assigns predictions for parts of uploaded files to the tasks that the project cut these files into.
///
/// Rows may come in any order. A task gets a transcript only once rows cover all of it, because half a draft would
/// look like a whole one.
actor SourceMatcher {
    private struct Target: Hashable {
        let task: TaskID
        let model: String
    }

    private let store: LabelStore
    private let project: Project
    private var files: [SourcePrediction.File: [UploadedFile]]?
    private var tasks: [SourceID: SourceTasks] = [:]
    private var incomplete: [Target: [TranscriptPart]] = [:]
    /// The first task of each set of equal passages that has its prediction.
    private var predictedPassages: Set<Target> = []
    private var omissions = Omissions()

    init(project: Project, store: LabelStore) {
        self.project = project
        self.store = store
    }

    /// What did not fit the project, if no more rows follow.
    var leftOut: Omissions {
        var all = omissions
        let started = incomplete.values.filter { $0.contains { $0.text != "" } }
        for row in started.compactMap({ $0.map(\.row).min() }).sorted() {
            all.add(.prediction, row: row, "the rows cover only a part of the task's audio")
        }
        return all
    }

    /// Returns the predictions that are complete with these rows.
    func items(for rows: [SourcePrediction]) async throws(StoreError) -> [ImportedItem] {
        guard !rows.isEmpty else { return [] }
        let existing = try await store.sources.rowsOfExisting(rows.compactMap(\.item), in: project.id)
        var items: [ImportedItem] = []
        for row in rows {
            if let item = row.item, existing.contains(item.row) {
                items.append(item)
                continue
            }
            let files = try await files(matching: row.file)
            guard files.count == 1 else {
                if let item = row.item {
                    items.append(item)
                } else if files.isEmpty {
                    leaveOut(row, "the project does not have its file; upload it first")
                } else {
                    leaveOut(row, "several files in the project have its name; add the column source_sha256")
                }
                continue
            }
            let tasks = try await tasks(of: files[0])
            if tasks.isEmpty {
                leaveOut(row, "its file has no tasks; wait until it is cut")
            } else if let time = tasks.time(of: row) {
                let chunks = tasks.chunks(overlapping: time)
                items += project.kind.answerShape == .text ? transcripts(row, time, chunks) : labels(row, time, chunks)
            } else {
                items += passages(row, tasks.passages(of: row))
            }
        }
        return items
    }

    private func files(matching file: SourcePrediction.File) async throws(StoreError) -> [UploadedFile] {
        if files == nil {
            let all = try await store.sources.uploadedFiles(in: project.id)
            files = Dictionary(
                all.flatMap { [(.sha256($0.sha256), [$0]), (.name($0.name), [$0])] }, uniquingKeysWith: +)
        }
        return files?[file] ?? []
    }

    private func tasks(of file: UploadedFile) async throws(StoreError) -> SourceTasks {
        if let known = tasks[file.source] { return known }
        let loaded = SourceTasks(try await store.sources.tasks(of: file))
        tasks[file.source] = loaded
        return loaded
    }

    private func transcripts(
        _ row: SourcePrediction, _ time: Range<Double>, _ chunks: [SourceTasks.Chunk]
    ) -> [ImportedItem] {
        if chunks.isEmpty { leaveOut(row, "its recording has no task at that time") }
        let model = row.prediction.model
        return zip(chunks, row.parts(covering: time, amongTasks: chunks.map(\.range))).compactMap { chunk, part in
            let target = Target(task: chunk.task, model: model)
            incomplete[target, default: []].add(part)
            guard let parts = incomplete[target], parts.covers(chunk.range) else { return nil }
            incomplete[target] = nil
            guard let (text, words, score) = parts.joined else {
                leaveOut(row, "it spans several tasks and has no word times; predict with --project")
                return nil
            }
            guard text.unicodeScalars.count <= AnswerSchema.maxTranscriptLength else {
                leaveOut(row, "the task's transcript has more than \(AnswerSchema.maxTranscriptLength) characters")
                return nil
            }
            let uncertainty = score.map { PredictionUncertainty(score: $0, among: project.answers.choices) }
            let prediction = NewPrediction(
                model: model, label: text, score: score, uncertainty: uncertainty, words: words)
            return text.isEmpty ? nil : item(prediction, for: chunk.task, row)
        }
    }

    /// Only a transcript can be divided, so any other answer needs a task with the same times.
    private func labels(_ row: SourcePrediction, _ time: Range<Double>, _ chunks: [SourceTasks.Chunk]) -> [ImportedItem]
    {
        let same = chunks.first {
            max(abs($0.range.lowerBound - time.lowerBound), abs($0.range.upperBound - time.upperBound))
                <= RecordConverter.tolerance
        }
        guard let same, !row.prediction.label.isEmpty else {
            leaveOut(row, "the project cut its recording elsewhere; predict with --project")
            return []
        }
        return [item(row.prediction, for: same.task, row)]
    }

    /// Of several rows with equal texts, the first is the prediction for all tasks with that text.
    private func passages(_ row: SourcePrediction, _ tasks: [TaskID]) -> [ImportedItem] {
        // Without a text, such a row can only refer to an item that exists.
        if tasks.isEmpty, row.text == nil, let item = row.item { return [item] }
        guard let first = tasks.first, !row.prediction.label.isEmpty else {
            leaveOut(row, "the project split its text differently; predict the passages from quorum chunk")
            return []
        }
        let target = Target(task: first, model: row.prediction.model)
        guard tasks.count == 1 || predictedPassages.insert(target).inserted else { return [] }
        return tasks.map { item(row.prediction, for: $0, row) }
    }

    private func item(_ prediction: NewPrediction, for task: TaskID, _ row: SourcePrediction) -> ImportedItem {
        ImportedItem(row: row.row, reference: .task(task), content: nil, predictions: [prediction])
    }

    /// A row without a label loses nothing, and is not counted.
    private func leaveOut(_ row: SourcePrediction, _ reason: String) {
        if !row.prediction.label.isEmpty { omissions.add(.prediction, row: row.row, reason) }
    }
}
