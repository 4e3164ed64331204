internal import Consensus
internal import QuorumCore
internal import ServiceRecords

/// The captions that a source's tasks start from. If a file was captioned twice, they are those that were chosen last.
struct LinkedCaptions {
    let job: JobID
    let model: String
    /// In seconds of the recording.
    let places: [PlaceToCheck]

    /// Returns the parts of the places that lie in a chunk, in seconds of the chunk.
    func places(in content: ChunkContent) -> [PlaceToCheck] {
        guard case .audio(let span) = content else { return [] }
        return places.compactMap { $0.part(within: span.start...max(span.start, span.end))?.moved(by: -span.start) }
    }

    /// SQL condition: `task t` of the source keeps its draft from captions, instead of being sent in the run.
    ///
    /// Only a run that a person starts afterwards replaces such a draft. The sample is always sent, because a model is
    /// measured on it.
    static func keepDraft(ofSource source: String, inRun run: String) -> String {
        """
        (NOT \(RandomSample.hasTask) AND EXISTS (SELECT 1 FROM caption_file f CROSS JOIN model_run u
            WHERE f.source = \(source) AND u.id = \(run) AND (u.automatic = 1 OR u.created_at < f.linked_at)))
        """
    }
}

extension ProjectReading {
    /// - Parameter source: SQL for the source's ID, which gets `argument` as `$1`.
    func linkedCaptions(of source: String = "$1", _ argument: any SQLConvertible) throws(StoreError) -> LinkedCaptions?
    {
        let row = try first(
            "SELECT job, model, places FROM caption_file WHERE source = \(source) ORDER BY linked_at DESC, job DESC",
            argument)
        guard let (job, model, places) = try row?.decode(JobID.self, String.self, String?.self) else { return nil }
        return LinkedCaptions(
            job: job, model: model, places: places.flatMap([PlaceToCheck].init(storedForCaptions:)) ?? [])
    }
}

extension SourceStore.Transaction {
    /// Gives tasks of a source their part of its captions as a prediction, and has the source served first. Does nothing
    /// unless the source has captions.
    ///
    /// - Parameter new: The tasks that get a draft, or nil for all.
    func addCaptionDrafts(
        to new: [TaskID]?, of source: SourceID, in project: Project, dividing divide: CaptionDivision?, at: Timestamp
    ) throws(StoreError) {
        guard let divide, let captions = try linkedCaptions(source) else { return }
        let tasks = try uploadedTasks(of: source)
        let drafts = divide(try captionTranscript(of: captions.job, in: project.id), tasks)
        let chosen = new.map(Set.init)
        var items: [ValidatedItem] = []
        for task in tasks where chosen?.contains(task.task) ?? true {
            guard let draft = drafts[task.task] else { continue }
            let score = captions.places(in: task.content).isEmpty ? draft.score : 0
            guard let item = try validated(draft, score: score, of: captions.model, for: task.task, in: project) else {
                continue
            }
            items.append(item)
            try add(Timing(draft.timing, from: .file), to: task.task)
        }
        var counts = ImportCounts()
        try addPredictions(of: items, in: project, &counts, at: at)
        try serveFirst(source, in: project.id)
    }

    /// Returns nil if nobody could give the draft as an answer, as when a loop has made it too long.
    private func validated(
        _ draft: CaptionDraft, score: Double?, of model: String, for task: TaskID, in project: Project
    ) throws(StoreError) -> ValidatedItem? {
        guard let label = project.form.answer(ofMain: .string(draft.text)) else { return nil }
        let uncertainty = score.map { PredictionUncertainty(score: $0, among: project.question.valueType.choiceCount) }
        let prediction = NewPrediction(
            model: model, label: label, score: score, uncertainty: uncertainty, words: draft.words)
        let item = ImportedItem(row: 0, reference: .task(task), content: nil, predictions: [prediction])
        var seenItems = SeenItems()
        do throws(StoreError) {
            try _ = label.sql.validated()
            return try validated([item], in: project, &seenItems).first
        } catch {
            guard error.code == .invalid else { throw error }
            return nil
        }
    }

    /// Moves the unstarted tasks of a source with captions ahead of all others but the sample's, those with a place to
    /// check first.
    ///
    /// They take the lowest positions, which the order of uploads leaves free. Tasks that had those positions move up
    /// together, and so stay ahead of the rest.
    func serveFirst(_ source: SourceID, in project: ProjectID) throws(StoreError) {
        let reserved: Int64 = 1 << 20
        guard let captions = try linkedCaptions(source) else { return }
        let tasks = Dictionary(grouping: try uploadedTasks(of: source)) { captions.places(in: $0.content).isEmpty }
        let ordered = (tasks[false, default: []] + tasks[true, default: []]).map(\.task)
        let isMovable = "turn IS NULL AND position >= 0"
        try run(
            """
            UPDATE task SET position = position + $2
            WHERE project = $1 AND state = 'open' AND \(isMovable) AND position < $2
            """, project, reserved)
        try update("task", set: "position", to: Array(zip(ordered, Int64(0)...)), where: isMovable)
    }
}
