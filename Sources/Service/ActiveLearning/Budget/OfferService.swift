internal import Consensus
internal import LabelServices
package import LabelStore
package import QuorumCore

/// Says which tasks a model may label within an error budget, and accepts them.
package struct OfferService: Sendable {
    private let store: LabelStore

    package init(store: LabelStore) { self.store = store }

    /// The chance that the bound of a project's first, second, … look at its sample fails.
    package static func risk(ofLook look: Int) -> Double { ErrorBound.risk(ofLook: look) }

    /// Looks at the sample. A refusal does not depend on which predictions are right, and so is no look.
    ///
    /// - Parameters:
    ///   - budget: The share of all tasks that may get a wrong label from any model.
    ///   - isDeclaredIndependent: Whether the manager vouches that the model has not learned from the sample.
    package func offer(
        for model: String, budget: Double, isDeclaredIndependent: Bool, in project: ProjectID, by manager: UserID
    ) async throws -> Offer {
        guard let evidence = try await store.models.offerEvidence(for: model, in: project) else {
            throw DomainError.conflict("The project has no random sample to measure the model on; draw one first.")
        }
        let (sample, predictions) = (evidence.sample, evidence.predictions)
        let outcomes = try await blocking { sample.outcomes(of: predictions, in: evidence.project) }
        try Self.check(evidence, outcomes, of: model, isDeclaredIndependent: isDeclaredIndependent)
        let errors = budget * Double(sample.projectTasks) - Double(evidence.spentErrors)
        let wrong = outcomes.filter(\.isWrong).map { (score: $0.score, unit: $0.unit) }
        func bound(ofLook look: Int) -> ErrorBound {
            ErrorBound(
                unitsBySize: evidence.unitsBySize, deleted: sample.settings.deleted.units, sampled: sample.unitCount,
                errors: errors, look: look)
        }
        let facts =
            [model, "\(errors)", "\(sample.unitCount)", "\(evidence.unitsBySize.sorted(by: <))"]
            + wrong.flatMap { ["\($0.score)", $0.unit] }
        try await Self.check(
            bound(ofLook: store.models.look(at: facts, in: project, records: false)), evidence, outcomes)

        let look = try await store.models.look(at: facts, in: project, records: true)
        let chosen = bound(ofLook: look)
        let selection = Offer.Selection(
            model: model, threshold: chosen.threshold(above: wrong),
            groupLimit: evidence.unitsBySize.keys.contains { $0 > chosen.unitLimit } ? chosen.unitLimit : nil,
            firstPrediction: predictions.firstCurrent, lastPrediction: evidence.lastPrediction)
        let waiting = try await store.models.waitingPredictions(selection, in: evidence.project)
        let labels = Self.counts(of: waiting, and: outcomes, from: selection.threshold, form: evidence.project.form)
        let terms = Offer.Terms(
            budget: budget, look: look, projectTasks: sample.projectTasks, sampleSize: sample.size,
            isDeclared: predictions.mayKnowLabels,
            maxErrors: min(chosen.maxErrors, labels.values.reduce(0) { $0 + $1.tasks }))
        let threshold = selection.threshold ?? .infinity
        let support = BoundSupport(
            predictions: outcomes.filter { !$0.isWrong && $0.score >= threshold }.compactMap { $0.prediction?.id },
            spareErrors: chosen.spareErrors(from: threshold, beside: wrong))
        return try await store.models.addOffer(
            selection, on: terms, labels: labels, support: support, from: evidence, by: manager, at: .now)
    }

    /// Accepts an offer's predictions. Leaving out labels only removes errors, so the bound still holds.
    package func accept(
        _ id: OfferID, withoutLabels skipped: Set<String>, in project: ProjectID, by manager: UserID
    ) async throws -> Acceptance {
        let (offer, settings) = try await (store.models.offer(id, in: project), store.projects.project(project))
        guard let threshold = offer.selection.threshold else {
            throw DomainError.conflict("This offer has no tasks; choose a larger budget or a better model.")
        }
        if let unknown = skipped.subtracting(offer.labels.keys).subtracting(
            settings.form.singleLabelQuestions.first?.labels ?? []
        ).min() {
            throw DomainError.invalid(
                "without_labels", "The offer has no label \"\(unknown.prefix(100))\"; check its name.")
        }
        let waiting = try await store.models.waitingPredictions(offer.selection, in: settings)
        guard waiting.values.joined().count <= offer.labels.values.reduce(0, { $0 + $1.tasks }) else {
            throw DomainError.conflict("More tasks are open than when this offer was made; ask for a new one.")
        }
        let predictions = waiting.filter { !skipped.contains(Self.label(of: $0.key, in: settings.form)) }.values
            .joined()
        return try await store.models.accept(
            AcceptanceRule(model: offer.selection.model, threshold: threshold, checkedShare: 0, seed: 0),
            from: (id, Set(predictions)), in: project, by: manager, at: .now)
    }

    private static func check(
        _ evidence: OfferEvidence, _ outcomes: [SampleOutcome], of model: String, isDeclaredIndependent: Bool
    ) throws {
        let (sample, predictions) = (evidence.sample, evidence.predictions)
        guard sample.settings.isDrawKnown else {
            throw DomainError.conflict(
                "An earlier release did not record which tasks left the sample; remove the sample and draw a new one.")
        }
        guard sample.isComplete else {
            throw DomainError.conflict(
                "The sample is not complete (open tasks: \(sample.count(.open)), contested: \(sample.count(.contested))); "
                    + "label and review those first.")
        }
        guard !predictions.latest.isEmpty else {
            throw DomainError(
                .conflict, "\"\(model)\" has no suggestions for the sample; check its name, or run it.", field: "model")
        }
        guard predictions.latest.values.contains(where: { $0.id >= predictions.firstCurrent }) else {
            throw DomainError(
                .conflict,
                "\"\(model)\" has replaced suggestions, but not those for the sample; run it on the sample too.",
                field: "model")
        }
        guard outcomes.contains(where: { $0.prediction != nil }) else {
            throw DomainError(
                .conflict,
                "The suggestions of \"\(model)\" have no scores, or leave out a question; use another model.",
                field: "model")
        }
        guard predictions.mayKnowLabels else { return }
        guard !BuiltInModel.isReserved(model) else {
            throw DomainError(
                .conflict, "\"\(model)\" is not the built-in model for the present sample; wait for its next version.",
                field: "model")
        }
        guard isDeclaredIndependent else {
            throw DomainError(
                .conflict,
                "\"\(model)\" is newer than labels of the sample, and may have learned from them; confirm that it was "
                    + "neither trained nor prompted on them, or use another model.", field: "independent")
        }
    }

    private static func check(_ bound: ErrorBound, _ evidence: OfferEvidence, _ outcomes: [SampleOutcome])
        throws
    {
        guard bound.allowedErrors != nil else {
            let message: Message =
                evidence.spentErrors > 0
                ? "Labels that were accepted earlier may have \(evidence.spentErrors) errors, which leaves too little of this budget; undo them or choose a larger one."
                : "The sample is too small to show that errors stay within this budget; enlarge the sample or the budget."
            throw DomainError(.conflict, message, field: "budget")
        }
        let unknown = outcomes.filter(\.score.isInfinite)
        guard bound.threshold(above: unknown.map { ($0.score, $0.unit) }) != nil else {
            let unasked = unknown.count { !$0.isLost }
            guard unasked > 0 else {
                throw DomainError(
                    .conflict,
                    "The sample has lost \(unknown.count) tasks, which count as errors; restore them, choose a larger "
                        + "budget, or remove the sample and draw a new one.", field: "budget")
            }
            throw DomainError(
                .conflict,
                "The model has no suggestion for \(unasked) tasks of the sample; run it on all of them.",
                field: "model")
        }
    }

    private static func counts(
        of waiting: [String: [PredictionID]], and outcomes: [SampleOutcome], from threshold: Double?, form: Form
    ) -> [String: Offer.LabelCounts] {
        var counts: [String: Offer.LabelCounts] = [:]
        for (prediction, ids) in waiting {
            counts[label(of: prediction, in: form), default: .init()].tasks += ids.count
        }
        for outcome in outcomes where outcome.score >= threshold ?? .infinity {
            guard let name = outcome.prediction.map({ label(of: $0.label, in: form) }) else { continue }
            counts[name, default: .init()].compared += 1
            if outcome.isWrong { counts[name, default: .init()].wrong += 1 }
        }
        return counts
    }

    /// What a prediction says to the first question that has a single label, or else nothing.
    private static func label(of prediction: String, in form: Form) -> String {
        form.singleLabelQuestions.first.flatMap { form.values(in: prediction)[$0, 0] } ?? ""
    }
}
