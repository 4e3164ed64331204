import LabelServices
import LabelStore
import QuorumCore

/// Applies experts' decisions to contested tasks, and their corrections to settled ones.
struct AdjudicationService: Sendable {
    private static let maxLabelLength = 100_000
    private static let maxNoteLength = 2_000
    private static let maxErrorKinds = 20

    let store: LabelStore

    /// A page of the tasks awaiting this expert, and the total number of contested tasks. Having seen the answers, the
    /// expert can no longer answer these tasks as an annotator.
    func queue(
        in id: ProjectID, for expert: User, after: TaskID?, limit: Int
    ) async throws -> (project: Project, tasks: [ContestedTask], remaining: Int) {
        let project = try await store.projects.project(id)
        let tasks = try await store.review.contestedTasks(in: id, for: expert.viewer, after: after, limit: limit)
        return (project, tasks, try await store.review.contestedCount(in: id))
    }

    /// The expert's decisions, newest first.
    func history(in project: ProjectID, of expert: User, limit: Int) async throws -> [Adjudication] {
        // Throws if the project does not exist.
        _ = try await store.projects.project(project)
        return try await store.review.adjudications(in: project, by: expert.viewer, limit: limit)
    }

    func adjudicate(_ task: TaskID, _ draft: AdjudicationDraft, by expert: User) async throws -> AdjudicationOutcome {
        let decision = AdjudicationInput(
            try Self.verdict(draft), errors: try Self.validatedErrors(draft.errors),
            note: try Self.validatedNote(draft.note))
        return try await store.review.adjudicate(task, by: expert.id, decision, at: .now)
    }

    func correct(_ task: TaskID, _ draft: CorrectionDraft, by expert: User) async throws -> AdjudicationOutcome {
        let correction = try Self.validatedCorrection(draft.label, errors: draft.errors, note: draft.note)
        return try await store.review.correct(task, from: draft.replaces.text, correction, by: expert.id, at: .now)
    }

    /// The history shows labels, so the reader can no longer answer the task as an annotator.
    func labelHistory(of task: TaskID, for reader: User) async throws -> LabelHistory {
        try await store.review.labelHistory(of: task, for: reader.viewer)
    }

    func undo(_ adjudication: AdjudicationID, by expert: User) async throws -> AdjudicationOutcome {
        try await store.review.undoAdjudication(adjudication, by: expert.id, at: .now)
    }

    func userNames() async throws -> UserNames { try await store.accounts.userNames() }

    static func validatedCorrection(_ label: AnswerText, errors: [String]?, note: String?) throws -> Correction {
        try Correction(label: validatedLabel(label.text), errors: validatedErrors(errors), note: validatedNote(note))
    }

    static func validatedErrors(_ errors: [String]?) throws -> [String] {
        let errors = errors ?? []
        guard errors.count <= maxErrorKinds else {
            throw DomainError.invalid("errors", "There are \(errors.count) error kinds; list at most \(maxErrorKinds).")
        }
        return errors
    }

    static func validatedNote(_ note: String?) throws -> String {
        try FieldRules.text(note ?? "", field: "note", maxLength: maxNoteLength)
    }

    static func validatedLabel(_ text: String) throws -> String {
        let label = try FieldRules.text(text, field: "label", maxLength: maxLabelLength)
        guard !FieldRules.trimmed(label).isEmpty else {
            throw DomainError.invalid("label", "The label is empty; write one, or choose an answer.")
        }
        return label
    }

    private static func verdict(_ draft: AdjudicationDraft) throws -> AdjudicationInput.Verdict {
        switch try FieldRules.choice(draft.action, field: "action", of: Adjudication.Action.self) {
        case .decide:
            switch (draft.annotation, draft.label) {
            case (let annotation?, nil): return .choose(annotation)
            case (nil, let written?): return .write(try validatedLabel(written.text))
            default:
                throw DomainError.invalid(
                    "label", "Give either \"annotation\", the ID of the correct answer, or a \"label\" of your own.")
            }
        case .moreVotes:
            guard (draft.votes ?? 1) > 0 else {
                throw DomainError.invalid(
                    "votes", "The field \"votes\" is \(draft.votes ?? 0); ask for at least 1 more.")
            }
            return .moreVotes(draft.votes)
        case .discard: return .discard
        }
    }
}
