internal import QuorumCore
internal import ServiceRecords

extension LabelingStore.Transaction {
    /// Returns the open tasks of a captioned file, in the order to correct them.
    ///
    /// - Throws: `.notFound` unless the project has these captions.
    func openTasks(ofCaptions job: JobID, in project: ProjectID) throws(StoreError) -> [TaskID] {
        _ = try captionFile(job, in: project)
        return try fetchAll(
            """
            SELECT t.id FROM caption_file f CROSS JOIN chunk c CROSS JOIN task t
            WHERE f.job = $1 AND c.source = f.source AND t.chunk = c.id AND t.state = 'open' ORDER BY t.position, t.id
            """, job)
    }

    /// Frees the lease slots that hold other tasks than the wanted ones. Tasks that came back to the annotator stay theirs.
    func releaseSlots(of annotator: LockedAnnotator, except wanted: Set<TaskID>, at: Timestamp) throws(StoreError) {
        let held: [AssignmentID: TaskID] = try fetchDictionary(
            """
            SELECT id, task FROM assignment
            WHERE project = $1 AND annotator = $2 AND state = 'live' AND place IS NOT NULL
            """, annotator.project, annotator.id)
        let others = held.filter { !wanted.contains($0.value) }
        // Lock order: all tasks come before the turn counter.
        _ = try lockTasks(Array(others.values))
        for id in others.keys.sorted() { try release(id, of: annotator.id, as: .expired, at: at) }
    }

    /// Locks the first candidate that the annotator can have, and drops the candidates up to it.
    func takeFirst(of candidates: inout ArraySlice<TaskID>, for annotator: LockedAnnotator, at: Timestamp)
        throws(StoreError) -> LockedTask?
    {
        while let id = candidates.popFirst() {
            guard
                try exists("SELECT 1 FROM task t WHERE t.id = $1 AND \(Eligibility.isNew(to: "$2"))", id, annotator.id),
                let task = try lockTask(id, dialect.forUpdateSkippingLocked), task.counters.isAvailable,
                try obstacle(to: task, for: annotator, isHeld: false, at: at) == nil
            else { continue }
            return task
        }
        return nil
    }
}
