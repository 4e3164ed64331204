internal import Consensus
internal import QuorumCore
internal import ServiceRecords

extension LabelingStore.Transaction {
    /// Extends the annotator's leases, assigns new tasks up to the number that they may hold, and returns all of them.
    ///
    /// - Parameter waits: Whether to wait for a locked task if no other is available.
    func serve(
        _ annotator: LockedAnnotator, _ options: ServeOptions, waits: Bool, at: Timestamp
    ) throws(StoreError) -> [ServedTask] {
        guard annotator.obstacle == nil else { return [] }
        let expiresAt = at.advanced(by: options.lease)
        var candidates: ArraySlice<TaskID> = []
        if let job = options.captions { candidates = try openTasks(ofCaptions: job, in: annotator.project)[...] }
        let chosen = options.captions == nil ? nil : Set(candidates)
        if let chosen { try releaseSlots(of: annotator, except: chosen, at: at) }
        var held = try heldAssignments(of: annotator, until: expiresAt, at: at)
            .filter { chosen?.contains($0.assignment.task) ?? true }
        var released = try chosen == nil ? reclaimReleasedTasks(of: annotator, at: at)[...] : []
        let limit = try fairShare(of: annotator, holding: held.count, requested: options.taskCount)
        for slot in 0..<limit where held.count < limit {
            guard !held.contains(where: { $0.slot == slot }) else { continue }
            var task = try chosen == nil ? released.popFirst() : takeFirst(of: &candidates, for: annotator, at: at)
            if task == nil, chosen == nil { task = try nextTask(for: annotator, waits: waits && held.isEmpty, at: at) }
            guard let task else { break }
            held.append((try assign(task, to: annotator, slot: slot, until: expiresAt, at: at), slot))
        }
        if annotator.form.encoding == .object, try conversion(in: annotator.project) != nil {
            try convertPendingAnswers(to: held.map(\.assignment.task), in: project(annotator.project))
        }
        let returns = try leasedReturns(of: annotator)
        var served: [ServedTask] = []
        for (assignment, _) in held.prefix(options.taskCount) {
            let returned = returns[assignment.id]
            if let returned {
                try run("UPDATE answer_return SET served_at = $2 WHERE id = $1 AND served_at IS NULL", returned.id, at)
            }
            served.append(try self.served(assignment, to: annotator, returned: returned))
        }
        return served
    }

    /// Returns the returned answers whose tasks the annotator holds.
    func leasedReturns(of annotator: LockedAnnotator) throws(StoreError) -> [AssignmentID: AnswerReturn] {
        guard try mayHave(.returnedAnswers, in: annotator.project) else { return [:] }
        return try fetchDictionary(
            "SELECT s.id, \(AnswerReturn.columns) \(AnswerReturn.pending) AND s.state = 'live'", annotator.project,
            annotator.id)
    }

    /// Extends and returns the annotator's assignments: those that came back to them, then the others, oldest first.
    /// Those that they can no longer answer are released.
    private func heldAssignments(
        of annotator: LockedAnnotator, until expiresAt: Timestamp, at: Timestamp
    ) throws(StoreError) -> [(assignment: Assignment, slot: Int?)] {
        // `place` is the lease slot. Gold tasks are stored as settled but can always be answered.
        let rows = try all(
            """
            SELECT a.id, a.place, a.questions, \(LockedTask.columns) FROM assignment a JOIN task t ON t.id = a.task
            WHERE a.project = $1 AND a.annotator = $2 AND a.state = 'live'
            ORDER BY a.place IS NOT NULL, a.created_at, a.id
            """, annotator.project, annotator.id)
        guard !rows.isEmpty else { return [] }
        try extendLeases(of: annotator.id, in: annotator.project, until: expiresAt)
        var held: [(assignment: Assignment, slot: Int?)] = []
        for row in rows {
            let (id, slot, round, task) = try row.decode(
                AssignmentID.self, Int?.self, QuestionSet.self, LockedTask.self)
            var isWanted = task.state == .open || task.isGold
            if isWanted, annotator.form.hasGrown, task.secondLook != annotator.id {
                isWanted = try unanswered(round, of: task.id, by: annotator.id, in: annotator.form).contains(
                    where: \.isVoted)
            }
            if isWanted, try obstacle(to: task, asking: round, for: annotator, isHeld: true, at: at) == nil {
                held.append((Assignment(id: id, task: task.id, annotator: annotator.id, expiresAt: expiresAt), slot))
            } else {
                try release(id, of: annotator.id, as: .expired, at: at)
            }
        }
        return held
    }

    private func assign(
        _ task: LockedTask, to annotator: LockedAnnotator, slot: Int, until expiresAt: Timestamp, at: Timestamp
    ) throws(StoreError) -> Assignment {
        let id =
            if let id = try reassign(task, to: annotator, slot: slot, until: expiresAt) { id } else {
                try insertAssignment(task, to: annotator, slot: slot, until: expiresAt, at: at)
            }
        try addLease(to: task)
        return Assignment(id: id, task: task.id, annotator: annotator.id, expiresAt: expiresAt)
    }

    /// Leases an answered task for a second look. The assignment keeps the time and suggestion of the first answer.
    private func reassign(
        _ task: LockedTask, to annotator: LockedAnnotator, slot: Int, until expiresAt: Timestamp
    ) throws(StoreError) -> AssignmentID? {
        guard task.secondLook == annotator.id else { return nil }
        return try first(
            """
            UPDATE assignment SET state = 'live', expires_at = $3, place = $4
            WHERE id = \(Annotation.firstAssignment) RETURNING id
            """, task.id, annotator.id, expiresAt, slot
        )?.decode(AssignmentID.self)
    }

    private func insertAssignment(
        _ task: LockedTask, to annotator: LockedAnnotator, slot: Int, until expiresAt: Timestamp, at: Timestamp
    ) throws(StoreError) -> AssignmentID {
        let draw = try drawHoldout(of: task, for: annotator)
        return try fetchOne(
            """
            INSERT INTO assignment (project, task, annotator, state, created_at, expires_at, place, prediction,
                withheld, holdout, questions)
            VALUES ($1, $2, $3, 'live', $4, $5, $6, $7, $8, $9, $10)
            ON CONFLICT (task, annotator, questions) DO UPDATE SET state = 'live', created_at = excluded.created_at,
                expires_at = excluded.expires_at, place = excluded.place, prediction = excluded.prediction,
                withheld = excluded.withheld, holdout = excluded.holdout
            RETURNING id
            """, annotator.project, task.id, annotator.id, at, expiresAt, slot, draw?.shown, draw?.withheld,
            draw?.share, startRound(of: task, for: annotator))
    }

    private func served(
        _ assignment: Assignment, to annotator: LockedAnnotator, returned: AnswerReturn?
    ) throws(StoreError) -> ServedTask {
        let row = try one(
            """
            SELECT \(LabelingTask.columns), \(Chunk.columns), \(Source.columns)
            FROM task t JOIN chunk c ON c.id = t.chunk JOIN source s ON s.id = c.source WHERE t.id = $1
            """, assignment.task)
        let (task, chunk, source) = try row.decode(LabelingTask.self, Chunk.self, Source.self)
        let captions = try captions(of: task.id, for: annotator)
        let isPrefilled = annotator.seesPredictions || captions != nil
        let suggestion = try isPrefilled ? self.suggestion(with: assignment.id, in: annotator.form) : nil
        let isWithoutSuggestion = annotator.seesPredictions && suggestion == nil
        let missing =
            try isPrefilled && suggestion == nil
            ? missingSuggestion(with: assignment.id, hasCaptions: captions != nil) : nil
        return ServedTask(
            assignment: assignment, form: annotator.form, task: task, chunk: chunk,
            source: source,
            suggestion: suggestion, mayGetSuggestion: try isWithoutSuggestion ? mayGetSuggestion(assignment.id) : false,
            missingSuggestion: missing, places: try places(of: captions, in: chunk, with: assignment.id),
            returned: returned, drafts: try drafts(with: assignment, for: annotator, suggestion: suggestion),
            questions: try annotator.form.hasGrown
                ? shownQuestions(of: assignment, in: project(annotator.project)).map(\.name) : nil)
    }

    /// Returns a chunk's places to check. They are about the captions, so a task that is held out or has another model's
    /// suggestion has none.
    private func places(of captions: LinkedCaptions?, in chunk: Chunk, with assignment: AssignmentID)
        throws(StoreError) -> [PlaceToCheck]
    {
        guard let captions, case let places = captions.places(in: chunk.content), !places.isEmpty else { return [] }
        let isAboutCaptions = try exists(
            """
            SELECT 1 FROM assignment a LEFT JOIN prediction p ON p.id = a.prediction
            WHERE a.id = $1 AND a.withheld IS NULL AND (p.id IS NULL OR p.model = $2)
            """, assignment, captions.model)
        return isAboutCaptions ? places : []
    }
}
