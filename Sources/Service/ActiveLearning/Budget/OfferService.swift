internal import Consensus
internal import LabelServices
package import LabelStore
package import QuorumCore
package import ServiceRecords

/// Says which tasks a model may label within an error budget, and accepts them.
package struct OfferService: Sendable {
    /// An offer that has not been stored.
    private struct Proposal {
        let selection: Offer.Selection
        let terms: Offer.Terms
        let labels: [String: Offer.LabelCounts]
        let support: BoundSupport

        func repeats(_ offer: Offer) -> Bool {
            offer.isCurrent && !offer.isAccepted && offer.terms == terms && offer.labels == labels
                && offer.selection.firstPrediction == selection.firstPrediction
        }
    }

    /// They are fixed, because budgets that were chosen after seeing the sample would need looks of their own.
    private static let budgetChoices = [0.02, 0.05, 0.1]

    private let store: LabelStore

    package init(store: LabelStore) { self.store = store }

    /// The chance that an offer's bound fails.
    package static func risk(of terms: Offer.Terms) -> Double {
        ErrorBound.risk(ofLook: terms.look, choices: terms.choices)
    }

    /// - Parameters:
    ///   - budget: The share of all tasks that may get a wrong label from any model.
    ///   - isDeclaredIndependent: Whether the manager vouches that the model has not learned from the sample.
    package func offer(
        for model: String, budget: Double, isDeclaredIndependent: Bool, in project: ProjectID, by manager: UserID
    ) async throws -> Offer {
        let (evidence, proposals) = try await look(
            at: model, budgets: [budget], isDeclaredIndependent: isDeclaredIndependent, in: project)
        return try await add(proposals[0], from: evidence, by: manager)
    }

    /// Makes an offer for each of three budgets in one look, so that all their bounds hold at once. It leaves out the
    /// budgets that the sample is too small for, and returns the latest offers if nothing has changed.
    package func choices(
        for model: String, isDeclaredIndependent: Bool, in project: ProjectID, by manager: UserID
    ) async throws -> [Offer] {
        let (evidence, proposals) = try await look(
            at: model, budgets: Self.budgetChoices, isDeclaredIndependent: isDeclaredIndependent, in: project)
        let latest = try await Array(store.models.offers(in: project, limit: proposals.count).offers.reversed())
        if proposals.elementsEqual(latest, by: { $0.repeats($1) }) { return latest }
        var offers: [Offer] = []
        for proposal in proposals { offers.append(try await add(proposal, from: evidence, by: manager)) }
        return offers
    }

    private func add(_ proposal: Proposal, from evidence: OfferEvidence, by manager: UserID) async throws -> Offer {
        try await store.models.addOffer(
            proposal.selection, on: proposal.terms, labels: proposal.labels, support: proposal.support, from: evidence,
            by: manager, at: .now)
    }

    /// Looks at the sample. A refusal does not depend on which predictions are right, and so is no look.
    ///
    /// - Parameter budgets: In ascending order. The last one always gets a proposal.
    private func look(
        at model: String, budgets: [Double], isDeclaredIndependent: Bool, in project: ProjectID
    ) async throws -> (OfferEvidence, [Proposal]) {
        guard let evidence = try await store.models.offerEvidence(for: model, in: project) else {
            throw DomainError.conflict("The project has no random sample to measure the model on; draw one first.")
        }
        let sample = evidence.sample
        let predictions = evidence.predictions
        let outcomes = try await blocking { sample.outcomes(of: predictions, in: evidence.project) }
        try Self.check(evidence, outcomes, of: model, isDeclaredIndependent: isDeclaredIndependent)
        let wrong = outcomes.filter(\.isWrong).map { (score: $0.score, unit: $0.unit) }
        func errors(within budget: Double) -> Double {
            budget * Double(sample.projectTasks) - Double(evidence.spentErrors)
        }
        func bound(for budget: Double, look: Int) -> ErrorBound {
            ErrorBound(
                unitsBySize: evidence.unitsBySize, deleted: sample.settings.deleted.units, sampled: sample.unitCount,
                errors: errors(within: budget), risk: ErrorBound.risk(ofLook: look, choices: budgets.count))
        }
        let limits = budgets.map { "\(errors(within: $0))" }.joined(separator: " ")
        let facts =
            [model, limits, "\(sample.unitCount)", "\(evidence.unitsBySize.sorted(by: <))"]
            + wrong.flatMap { ["\($0.score)", $0.unit] }
        let largest = budgets[budgets.count - 1]
        try await Self.check(
            bound(for: largest, look: store.models.look(at: facts, in: project, records: false)), evidence, outcomes)

        let look = try await store.models.look(at: facts, in: project, records: true)
        let hasScores = outcomes.contains { $0.prediction?.score != nil }
        var proposals: [Proposal] = []
        for budget in budgets {
            let chosen = bound(for: budget, look: look)
            guard chosen.allowedErrors != nil || budget == largest else { continue }
            // A model without scores has nothing above its only tier.
            let lowestScore = chosen.threshold(above: wrong).flatMap {
                hasScores || $0 <= Prediction.missingScore ? $0 : nil
            }
            let selection = Offer.Selection(
                model: model, threshold: lowestScore,
                groupLimit: evidence.unitsBySize.keys.contains { $0 > chosen.unitLimit } ? chosen.unitLimit : nil,
                firstPrediction: predictions.firstCurrent, lastPrediction: evidence.lastPrediction)
            let waiting = try await store.models.waitingPredictions(selection, in: evidence.project)
            let labels = Self.counts(of: waiting, and: outcomes, from: selection.threshold, form: evidence.project.form)
            let terms = Offer.Terms(
                budget: budget, look: look, choices: budgets.count, projectTasks: sample.projectTasks,
                sampleSize: sample.size, isDeclared: predictions.mayKnowLabels,
                maxErrors: min(chosen.maxErrors, labels.values.reduce(0) { $0 + $1.tasks }))
            let threshold = selection.threshold ?? .infinity
            let support = BoundSupport(
                predictions: outcomes.filter { !$0.isWrong && $0.score >= threshold }.compactMap { $0.prediction?.id },
                spareErrors: chosen.spareErrors(from: threshold, beside: wrong))
            proposals.append(Proposal(selection: selection, terms: terms, labels: labels, support: support))
        }
        return (evidence, proposals)
    }

    /// Accepts an offer's predictions. Leaving out labels only removes errors, so the bound still holds.
    package func accept(
        _ id: OfferID, withoutLabels skipped: Set<String>, in project: ProjectID, by manager: UserID
    ) async throws -> Acceptance {
        let offer = try await store.models.offer(id, in: project)
        let settings = try await store.projects.project(project)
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
        let sample = evidence.sample
        let predictions = evidence.predictions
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
                "The suggestions of \"\(model)\" leave out a question; use another model.",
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
