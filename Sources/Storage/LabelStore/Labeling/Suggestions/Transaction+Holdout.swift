internal import QuorumCore
internal import ServiceRecords

/// Whether an assignment shows its task's prediction or withholds it.
struct HoldoutDraw {
    /// A tenth of this many tasks is the smallest group that the model's report compares.
    fileprivate static let minTasks = 100

    let prediction: PredictionID
    let isHeldOut: Bool
    /// The probability with which the task was held out.
    let share: Double

    var shown: PredictionID? { isHeldOut ? nil : prediction }
    var withheld: PredictionID? { isHeldOut ? prediction : nil }
}

extension LabelingStore.Transaction {
    /// Decides whether a task is served with its prediction, alike for all its annotators. The project's sample is not.
    /// Without a sample, and among gold tasks, the project's share is drawn task by task.
    ///
    /// - Returns: nil if there is no prediction, or none that could be given as an answer.
    func drawHoldout(of task: LockedTask, for annotator: LockedAnnotator) throws(StoreError) -> HoldoutDraw? {
        if !annotator.seesPredictions, try captions(of: task.id, for: annotator) == nil { return nil }
        guard let prediction = try lastPrediction(of: task) else { return nil }
        let labels = try annotator.hasLabels ? projectLabels(of: task.project) : ProjectLabels()
        guard labels.areCurrent(in: prediction.label, of: annotator.question) else { return nil }
        if !task.isGold, try randomSample(of: task.project) != nil {
            let (isHeldOut, order) = try one(
                """
                SELECT CASE WHEN \(RandomSample.hasTask) OR EXISTS (
                    SELECT 1 FROM assignment a WHERE a.task = t.id AND a.withheld IS NOT NULL) THEN 1 ELSE 0 END,
                    p.task_order
                FROM task t JOIN project p ON p.id = t.project WHERE t.id = $1
                """, task.id
            ).decode(Bool.self, DispatchPolicy.Order.self)
            // Tasks that were chosen for being hard cannot be compared with the sample.
            let share = order.isByPrediction && !isHeldOut ? 0 : annotator.holdout
            return HoldoutDraw(prediction: prediction.id, isHeldOut: isHeldOut, share: share)
        }
        let share = if let earlier = try earlierShare(of: task) { earlier } else { try holdoutShare(for: annotator) }
        // The gold draws use the same secret, but never mix it first, so the two are independent.
        let seed = SplitMix64.mix(UInt64(bitPattern: annotator.goldSecret))
        var generator = SplitMix64(seed: seed ^ SplitMix64.mix(UInt64(bitPattern: task.id.value)))
        return HoldoutDraw(prediction: prediction.id, isHeldOut: generator.unit() < share, share: share)
    }

    /// Returns the share of tasks to hold out. The share that connecting a model has set applies only to a team with
    /// enough tasks, because a smaller control group shows nothing.
    private func holdoutShare(for annotator: LockedAnnotator) throws(StoreError) -> Double {
        guard annotator.holdout > 0 else { return 0 }
        let isPointless = try exists(
            """
            SELECT 1 FROM project p JOIN task_counter n ON n.project = p.id
            WHERE p.id = $1 AND p.holdout_is_implied = 1 AND (n.last_number < \(HoldoutDraw.minTasks) OR NOT EXISTS (
                SELECT 1 FROM membership m WHERE m.project = $1 AND m.account <> $2 AND m.role <> 'viewer'))
            """, annotator.project, annotator.id)
        return isPointless ? 0 : annotator.holdout
    }

    /// Returns the captions that a task starts from. Their drafts are shown even if the project prefills nothing else.
    func captions(of task: TaskID, for annotator: LockedAnnotator) throws(StoreError) -> LinkedCaptions? {
        guard annotator.form.questions.contains(where: { $0.kind == .transcription }) else { return nil }
        return try linkedCaptions(
            of: "(SELECT c.source FROM task t JOIN chunk c ON c.id = t.chunk WHERE t.id = $1)", task)
    }

    /// A task keeps the share that it was first drawn with, so that changing the setting does not split its annotators.
    /// Gold tasks follow the setting, because they are served for ever and would stand out.
    private func earlierShare(of task: LockedTask) throws(StoreError) -> Double? {
        guard !task.isGold else { return nil }
        return try fetchFirst(
            """
            SELECT COALESCE(holdout, 0) FROM assignment
            WHERE task = $1 AND COALESCE(prediction, withheld) IS NOT NULL LIMIT 1
            """, task.id)
    }
}
