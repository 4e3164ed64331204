internal import Consensus
package import QuorumCore
package import ServiceRecords

/// What an offer's bound rests on.
package struct BoundSupport: Sendable {
    /// The sample's predictions from the threshold on that were right.
    let predictions: [PredictionID]
    /// How many of them may turn out wrong before the bound is lost.
    let spareErrors: Int

    package init(predictions: [PredictionID], spareErrors: Int) {
        self.predictions = predictions
        self.spareErrors = spareErrors
    }
}

/// Why the bound of an accepted offer no longer holds.
package enum LostBound: Sendable, Hashable {
    /// The labels of these tasks no longer confirm the model. Erased ones are not listed.
    case labelsChanged([TaskID])
    /// An earlier release made it, and it cannot be shown to have counted every drawn task.
    case unverified
}

extension LostBound {
    /// SQL for the key of the label that `task t` has, or had when it was discarded.
    static let lastLabel = """
        COALESCE((SELECT d.answer_key FROM consensus d WHERE d.task = t.id), (
            SELECT r.answer_key FROM adjudication o JOIN replaced_label r ON r.correction = o.id
            WHERE o.task = t.id AND t.discarded = 1 AND o.action = 'discard' AND o.undone_at IS NULL
            ORDER BY o.id DESC LIMIT 1))
        """
}

extension ProjectReading {
    /// Checks the accepted offers against the present labels. A task that was discarded or erased since counts with the
    /// last label that it had (see `countDeletedTasks`).
    func lostBounds(in project: Project) throws(StoreError) -> [OfferID: LostBound] {
        var lost: [OfferID: LostBound] = [:]
        let question = project.question
        for row in try all(
            "SELECT f.id, f.spare_errors FROM offer f WHERE f.project = $1 AND \(Offer.isAccepted)", project.id)
        {
            let (offer, spareErrors) = try row.decode(OfferID.self, Int?.self)
            guard let spareErrors else {
                lost[offer] = .unverified
                continue
            }
            var changed: [TaskID] = []
            for row in try all(
                """
                SELECT t.id, p.answer_key, \(LostBound.lastLabel)
                FROM offer_prediction x CROSS JOIN prediction p CROSS JOIN task t
                WHERE x.offer = $1 AND p.id = x.prediction AND t.id = p.task ORDER BY t.id
                """, offer)
            {
                let (task, predicted, label) = try row.decode(TaskID.self, String.self, String?.self)
                if let label, question.isCorrect(predicted, truth: label) { continue }
                changed.append(task)
            }
            if changed.count > spareErrors { lost[offer] = .labelsChanged(changed) }
        }
        return lost
    }
}
