import Foundation
import Hummingbird
import QuorumCore
import ServiceRecords
import Testing

@testable import LabelServer
@testable import LabelServices
@testable import LabelWorker

/// Calls every endpoint as every kind of user, in their own project and in another one.
@Suite struct AccessMatrixTests {
    /// The authorizer's decision. Any response from the handler itself counts as admitted.
    private enum Verdict: Equatable { case admitted, login, forbidden, missing }

    /// The roles that have each permission, stated independently of the implementation.
    private static let allowedRoles: [Permission: Set<ProjectRole>] = [
        .see: [.viewer, .annotator, .reviewer, .manager, .owner],
        .label: [.annotator, .reviewer, .manager, .owner],
        .results: [.viewer, .reviewer, .manager, .owner],
        .adjudicate: [.reviewer, .manager, .owner],
        .curate: [.manager, .owner],
        .people: [.manager, .owner],
    ]

    /// The prefixes of the authorizer's error messages.
    private static let refusals = ["Your role", "Only an admin", "This API token", "No API token"]

    @Test func everyEndpointEnforcesItsRuleForEveryUser() async throws {
        try await TestServer.run(asAdmin: { admin in
            let world = try await AccessWorld.make(by: admin)
            for endpoint in try await DeclaredAPI().endpoints where endpoint.name != "delete_session" {
                let visitor = Caller(client: admin.client, data: admin.data)
                let refused = try await verdict(visitor, endpoint, world.own)
                #expect(refused == (endpoint.access == .anybody ? .admitted : .login), "visitor \(endpoint.summary)")
                for actor in world.actors {
                    for (objects, isOwn) in [(world.own, true), (world.foreign, false)] {
                        guard Self.isTried(actor, isOwn: isOwn) else { continue }
                        let found = try await verdict(actor.caller, endpoint, objects)
                        let expected = expected(actor, endpoint, isOwn: isOwn)
                        #expect(
                            found == expected,
                            "\(actor.description), \(isOwn ? "own" : "foreign") project: \(endpoint.summary)")
                    }
                }
            }
        })
    }

    /// `make test` tries every role with a session, and the tokens of three roles. `make test-all` tries all.
    private static func isTried(_ actor: AccessWorld.Actor, isOwn: Bool) -> Bool {
        if actor.scopes == nil || ProcessInfo.processInfo.environment["QUORUM_TEST_ALL"] == "1" { return true }
        return [nil, .owner, .annotator].contains(actor.role) && (isOwn || actor.isProjectToken)
    }

    private func expected(_ actor: AccessWorld.Actor, _ endpoint: Endpoint, isOwn: Bool) -> Verdict {
        if endpoint.access == .anybody { return .admitted }
        if case .member = endpoint.access, !isOwn, actor.role != nil || actor.isProjectToken {
            return .missing
        }
        if let scopes = actor.scopes, scopes.isDisjoint(with: endpoint.scopes) { return .forbidden }
        if endpoint.access == .admin, actor.isProjectToken { return .forbidden }
        guard let role = actor.role else { return .admitted }
        switch endpoint.access {
        case .anybody, .user: return .admitted
        case .admin: return .forbidden
        case .member(let permission, _): return Self.allowedRoles[permission]!.contains(role) ? .admitted : .forbidden
        }
    }

    /// Sends no body, so the call changes nothing that the other calls depend on.
    private func verdict(
        _ caller: Caller, _ endpoint: Endpoint, _ objects: AccessWorld.ProjectObjects
    ) async throws -> Verdict {
        // End the event stream after one event.
        let end = endpoint.name == "stream_events" ? "?limit=1" : ""
        let reply = try await caller.call(endpoint.method, objects.path(of: endpoint) + end)
        let detail = reply.detail
        #expect(reply.status < 500, "\(endpoint.summary): \(detail)")
        switch reply.status {
        case 401 where detail.hasPrefix("Log in first"): return .login
        case 403 where Self.refusals.contains(where: detail.hasPrefix): return .forbidden
        case 404:
            let names = [
                "project \(objects.project)", "task \(objects.task)", "assignment \(objects.assignment)",
                "adjudication \(objects.adjudication)",
            ]
            return names.contains { detail == "There is no \($0)." } ? .missing : .admitted
        default: return .admitted
        }
    }

    @Test func onlyDeclaredEndpointsAndPagesAreRouted() async throws {
        let api = try await DeclaredAPI()
        let paths =
            Array(PageController.pages.keys)
            + [PageController.projectPagePath, PageController.filesPath, PageController.passwordPath]
        let pages = paths.map { "GET \(RouterPath($0))" }
        let declared = api.endpoints.map { "\($0.method) \(RouterPath($0.path))" }
        #expect(api.routes.sorted() == (pages + declared).sorted())
        #expect(Set(declared).count == declared.count)
    }

    @Test func malformedUnknownAndForeignIDsAreNotFound() async throws {
        try await TestServer.run(asAdmin: { admin in
            let project = try await admin.project("Own")
            let member = try await admin.annotator("Bea")
            let foreign = try await admin.project("Foreign")
            #expect(try await member.get("projects/\(project)").status == 200)
            for path in ["projects/\(foreign)", "projects/9999", "projects/x", "projects/-1", "tasks/0/audio"] {
                #expect(try await member.get(path).status == 404, "\(path)")
            }
            let listed = try await member.get("projects").json["projects"].list
            #expect(listed.map { $0["id"].int } == [project])
            #expect(listed.first?["role"] == "annotator")
            #expect(listed.first?["permissions"] == ["see", "label"])
        })
    }
}
