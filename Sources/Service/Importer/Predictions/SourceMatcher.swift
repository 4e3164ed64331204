internal import Consensus
internal import DatasetReader
internal import LabelStore
internal import QuorumCore
internal import ServiceRecords

/// Assigns predictions and answers for uploaded files to the tasks that the project cut these files into.
///
/// Rows may come in any order, so the transcripts in them are dealt out only after the last row.
actor SourceMatcher {
    private struct Target: Hashable {
        let task: TaskID
        let model: String
    }

    private let store: LabelStore
    private let context: ImportContext
    private var files: (byName: RecordingIndex, byHash: [String: UploadedFile])?
    private var texts: [SourceID: TextTasks] = [:]
    private var recordings: [SourceID: RecordingTasks] = [:]
    /// The rows of each recording, by model.
    private var transcripts: [SourceID: (file: UploadedFile, rows: [String: [Utterance]])] = [:]
    /// The first task of each set of equal passages that has its prediction.
    private var predictedPassages: Set<Target> = []
    private var gathered = ImportAccount()
    private var tally = RecordingTally()

    private var project: Project { context.project }

    init(store: LabelStore, _ context: ImportContext) {
        self.store = store
        self.context = context
    }

    /// What did not fit the project, and what else changed.
    var account: ImportAccount {
        var account = gathered
        for note in tally.notes { account.note(note) }
        return account
    }

    func items(for answers: [RecordingAnswer]) async throws -> [ImportedItem] {
        var items: [ImportedItem] = []
        let groups = Dictionary(grouping: answers, by: \.recording.source).values
        for group in groups.sorted(by: { $0[0].row < $1[0].row }) {
            var matcher = try await RecordingMatcher(group[0].recording, store, context)
            items += try await matcher.items(for: group)
            gathered += matcher.account
            tally += matcher.tally
        }
        return items
    }

    /// Returns the predictions of these rows, but for transcripts.
    func items(for rows: [SourcePrediction]) async throws(StoreError) -> [ImportedItem] {
        guard !rows.isEmpty else { return [] }
        let existing = try await store.sources.rowsOfExisting(rows.compactMap(\.item), in: project.id)
        var items: [ImportedItem] = []
        for row in rows {
            if let item = row.item, existing.contains(item.row) {
                items.append(item)
                continue
            }
            let match = try await match(row.file)
            guard let file = match.file else {
                if let item = row.item {
                    items.append(item)
                } else if case .none = match {
                    leaveOut(row, "the project does not have its file; upload it first")
                } else {
                    leaveOut(row, "several files in the project have its name; add the column source_sha256")
                }
                continue
            }
            if texts[file.source] == nil {
                let tasks = try await store.sources.tasks(of: file)
                (texts[file.source], recordings[file.source]) = (TextTasks(tasks), RecordingTasks(tasks))
            }
            if let tasks = recordings[file.source], !tasks.chunks.isEmpty {
                items += take(row, of: file, tasks)
            } else if let tasks = texts[file.source], !tasks.isEmpty {
                items += passages(row, tasks.passages(of: row))
            } else {
                leaveOut(row, "its file has no tasks; wait until it is cut")
            }
        }
        return items
    }

    /// Returns the drafts of one more recording after the last row, or nil if there is none.
    func remainingItems() async throws -> [ImportedItem]? {
        guard let (_, (file, rows)) = transcripts.popFirst() else { return nil }
        var matcher = try await RecordingMatcher(file, store, context)
        let items = try await matcher.items(
            for: rows.sorted { $0.value[0].row < $1.value[0].row }.map { model, rows in
                RecordingMatcher.Contribution(
                    role: .draft(model: model), utterances: latest(of: rows), mayBePartial: true)
            })
        gathered += matcher.account
        tally += matcher.tally
        return items
    }

    private func match(_ file: SourcePrediction.File) async throws(StoreError) -> RecordingIndex.Match {
        if files == nil {
            let all = try await store.sources.uploadedFiles(in: project.id)
            files = (RecordingIndex(all), Dictionary(all.map { ($0.sha256, $0) }) { $1 })
        }
        switch file {
        case .sha256(let hash): return files?.byHash[hash].map { .one($0) } ?? .none
        case .name(let name): return files?.byName.find(name) ?? .none
        }
    }

    /// A row without times covers the whole recording.
    private func take(_ row: SourcePrediction, of file: UploadedFile, _ tasks: RecordingTasks) -> [ImportedItem] {
        let (start, prediction) = (row.start ?? 0, row.prediction)
        let time = start..<max(start, row.end ?? tasks.time.upperBound)
        guard project.form.plainKind.answerShape != .text else {
            let utterance = Utterance(
                row: row.row, time: time, text: project.form.mainValue(in: prediction.label) ?? "", words: row.words,
                score: prediction.score)
            transcripts[file.source, default: (file, [:])].rows[prediction.model, default: []].append(utterance)
            return []
        }
        // Only a transcript can be divided, so any other answer needs a task with the same times.
        let chunks = tasks.indices(touching: time).map { tasks.chunks[$0] }
        guard let same = chunks.min(by: { $0.time.distance(to: time) < $1.time.distance(to: time) }),
            same.time.distance(to: time) <= RecordingTasks.tolerance, !prediction.label.isEmpty
        else {
            leaveOut(row, "the project cut its recording elsewhere; predict with \(option: .project)")
            return []
        }
        return [item(prediction, for: same.task, row)]
    }

    /// Sorts rows by time. Of two for the same time, the later one counts.
    private func latest(of rows: [Utterance]) -> [Utterance] {
        var kept: [Utterance] = []
        for row in rows.sorted(by: { $0.time.lowerBound < $1.time.lowerBound }) {
            guard let last = kept.last,
                last.time.clamped(to: row.time).length > min(last.time.length, row.time.length) / 2
            else {
                kept.append(row)
                continue
            }
            let (earlier, later) = last.row < row.row ? (last, row) : (row, last)
            kept[kept.count - 1] = later
            if !earlier.text.isEmpty, earlier.text != later.text {
                gathered.leftOut.add(.prediction, row: earlier.row, "a later row is for the same time")
            }
        }
        return kept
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
    private func leaveOut(_ row: SourcePrediction, _ reason: Message) {
        if !row.prediction.label.isEmpty { gathered.leftOut.add(.prediction, row: row.row, reason) }
    }
}
