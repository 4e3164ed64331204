import Foundation
import HTTPTypes
import Hummingbird
import LabelServices
import LabelStore
import MediaStorage
import Publishing
import QuorumCore
import ServiceRecords

/// Decisions that a problem in a version's report is acceptable. Each change has the version checked again.
struct AcceptedProblemController: Controller {
    let tag = APITag.versions
    let store: LabelStore
    let versions: VersionService
    let media: any MediaStore

    var endpoints: [Endpoint] {
        Endpoint(
            .get, "projects/:project/versions/:version/accepted-problems", name: "list_accepted_problems",
            summary: "List the accepted problems of a version",
            access: .member(.results, scopes: [.read]),
            response: .json([AcceptedProblemJSON].self, under: "problems")
        ) { _, context in
            try await store.versions.acceptedProblems(of: version(in: context).id).map(AcceptedProblemJSON.init)
        }

        Endpoint(
            .post, "projects/:project/versions/:version/accepted-problems", name: "accept_problem",
            summary: "Accept a problem of a version's report with a reason, and check the version again",
            access: .member(.curate, scopes: [.manage]),
            body: .json(AcceptedProblemDraft.self),
            response: .json(AcceptedProblemJSON.self, status: .created)
        ) { _, context, draft in
            let version = try await version(in: context)
            let report = try await media.bytes(of: MediaKey.report(version.digest) + "/report.json")
            let decision = try await blocking { try draft.decision(on: report.map { Data($0) }) }
            let accepted = try await store.versions.acceptProblem(decision, of: version, by: context.user, at: .now)
            _ = try await versions.measure(version.name, of: context.project, by: context.user)
            return AcceptedProblemJSON(accepted)
        }

        Endpoint(
            .delete, "projects/:project/versions/:version/accepted-problems/:decision", name: "reopen_problem",
            summary: "Stop accepting a problem, and check the version again",
            access: .member(.curate, scopes: [.manage]),
            response: .noContent
        ) { _, context in
            let version = try await version(in: context)
            try await store.versions.reopenProblem(context.id("decision"), of: version, by: context.user.id, at: .now)
            _ = try await versions.measure(version.name, of: context.project, by: context.user)
        }
    }

    private func version(in context: MemberContext) async throws -> DatasetVersion {
        try await store.versions.version(named: context.pathParameter("version"), of: context.project)
    }
}
