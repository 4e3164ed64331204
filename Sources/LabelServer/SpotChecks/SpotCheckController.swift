import HTTPTypes
import Hummingbird
import QuorumCore

/// Spot checks of a random sample of settled labels.
struct SpotCheckController: Controller {
    let tag = APITag.adjudication
    let checks: SpotCheckService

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
            try await checks.setShare(draft.share, in: context.project, by: context.user)
            return try await results(of: context.project)
        }

        Endpoint(
            .post, "projects/:project/spot-checks/leases", name: "lease_spot_checks",
            summary: "Reserve your next two spot checks",
            access: .member(.adjudicate, scopes: [.annotate]),
            body: .json(LeaseDraft.self),
            response: .json([LeasedSpotCheckJSON].self, under: "checks")
        ) { _, context, draft in
            let (project, leased) = try await checks.lease(
                in: context.project, to: context.user, skipping: draft.skip ?? [])
            let names = try await checks.userNames()
            return try leased.map { try LeasedSpotCheckJSON($0, of: project, names: names) }
        }

        Endpoint(
            .post, "tasks/:task/spot-check", name: "record_spot_check",
            summary: "Confirm or correct a label that is reserved for you",
            access: .member(.adjudicate, via: .task, scopes: [.annotate]),
            body: .json(SpotCheckDraft.self),
            response: .json(SpotCheckJSON.self, status: .created)
        ) { _, context, draft in
            let check = try await checks.record(draft, of: context.id("task"), by: context.user)
            return SpotCheckJSON(check, names: try await checks.userNames())
        }

        Endpoint(
            .delete, "tasks/:task/spot-check", name: "undo_spot_check",
            summary: "Undo a spot check and its correction",
            access: .member(.adjudicate, via: .task, scopes: [.annotate]),
            response: .json(SpotCheckResultsJSON.self)
        ) { _, context in
            try await checks.undo(checkOf: context.id("task"), by: context.user)
            return try await results(of: context.project)
        }
    }

    private func results(of project: ProjectID) async throws -> SpotCheckResultsJSON {
        try await SpotCheckResultsJSON(checks.results(of: project), names: checks.userNames())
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
