import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// Spot checks of a random sample of settled labels.
struct SpotCheckController: Controller {
    let tag = APITag.adjudication
    let store: LabelStore

    private static let maxSkippedTasks = 1_000
    private var leaseEnd: Timestamp { Timestamp.now.advanced(by: .seconds(30 * 60)) }

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/spot-checks", name: "get_spot_check_results",
            summary: "Get the error rate that spot checks found",
            access: .member(.results, scopes: [.read, .annotate]),
            response: .json(SpotCheckResultsJSON.self)
        ) { _, context in
            try await results(of: context.project)
        }

        Endpoint(
            .put, "projects/:project/spot-checks/share", name: "set_spot_check_share",
            summary: "Set the share of tasks to spot-check",
            access: .member(.curate, scopes: [.manage]),
            body: .json(ShareDraft.self),
            response: .json(SpotCheckResultsJSON.self)
        ) { _, context, draft in
            guard (0...1).contains(draft.share) else {
                throw DomainError.invalid("share", "The field \"share\" is \(draft.share); use a fraction from 0 to 1.")
            }
            try await store.review.setSpotCheckShare(draft.share, in: context.project, by: context.user.id, at: .now)
            return try await results(of: context.project)
        }

        Endpoint(
            .post, "projects/:project/spot-checks/leases", name: "lease_spot_checks",
            summary: "Reserve your next two spot checks",
            access: .member(.adjudicate, scopes: [.annotate]),
            body: .json(LeaseDraft.self),
            response: .json([LeasedSpotCheckJSON].self, under: "checks")
        ) { _, context, draft in
            let skipped = draft.skip ?? []
            guard skipped.count <= Self.maxSkippedTasks else {
                throw DomainError.invalid(
                    "skip", "There are \(skipped.count) tasks to skip; list at most \(Self.maxSkippedTasks).")
            }
            let leased = try await store.review.leaseSpotChecks(
                in: context.project, to: context.user.id, skipping: Set(skipped), until: leaseEnd, at: .now)
            let project = try await store.projects.project(context.project)
            let names = try await store.accounts.userNames()
            return try leased.map { try LeasedSpotCheckJSON($0, of: project, names: names) }
        }

        Endpoint(
            .post, "tasks/:task/spot-check", name: "record_spot_check",
            summary: "Confirm or correct a label that is reserved for you",
            access: .member(.adjudicate, via: .task, scopes: [.annotate]),
            body: .json(SpotCheckDraft.self),
            response: .json(SpotCheckJSON.self, status: .created)
        ) { _, context, draft in
            let correction = try draft.correction.map {
                try DecisionRules.correction($0.label, errors: $0.errors, note: $0.note)
            }
            let check = try await store.review.recordSpotCheck(
                of: context.id("task"), seeing: draft.label.text, correction: correction, by: context.user.id, at: .now)
            return SpotCheckJSON(check, names: try await store.accounts.userNames())
        }

        Endpoint(
            .delete, "tasks/:task/spot-check", name: "undo_spot_check",
            summary: "Undo a spot check and its correction",
            access: .member(.adjudicate, via: .task, scopes: [.annotate]),
            response: .json(SpotCheckResultsJSON.self)
        ) { _, context in
            try await store.review.undoSpotCheck(
                of: context.id("task"), by: context.user.id, leasingUntil: leaseEnd, at: .now)
            return try await results(of: context.project)
        }
    }

    private func results(of project: ProjectID) async throws -> SpotCheckResultsJSON {
        try await SpotCheckResultsJSON(store.review.spotCheckResults(of: project), names: store.accounts.userNames())
    }
}

private struct ShareDraft: Decodable, Sendable {
    /// From 0, which turns spot checks off, to 1.
    let share: Double
}

private struct LeaseDraft: Decodable, Sendable {
    /// Tasks to leave to other reviewers.
    let skip: [TaskID]?
}

/// A reviewer's finding, before validation.
private struct SpotCheckDraft: Decodable, Sendable {
    struct Correction: Decodable, Sendable {
        /// The correct label.
        let label: AnswerText
        /// The project's error categories that apply.
        let errors: [String]?
        /// The reviewer's explanation.
        let note: String?
    }

    /// The label that the reviewer saw. The request fails if the task has another one by now.
    let label: AnswerText
    /// What the label should be. Omitted if it is right.
    let correction: Correction?
}
