import LabelStore
import QuorumCore
import ServiceRecords
import Testing

@testable import LabelServer
@testable import LabelServices
@testable import LabelWorker

/// Two projects with one object of each kind, and a user in every role of the first.
struct AccessWorld {
    /// The IDs through which an API path can refer to a project.
    struct ProjectObjects {
        let project: Int
        let task: Int
        let assignment: Int
        let adjudication: Int

        /// The endpoint's path with this project's IDs filled in.
        func path(of endpoint: Endpoint) -> String {
            let values = [
                "project": project, "task": task, "assignment": assignment, "adjudication": adjudication,
            ]
            return endpoint.path.split(separator: "/", omittingEmptySubsequences: false).map { part in
                guard part.hasPrefix(":") else { return part == "**" ? "data/a" : String(part) }
                // "999" matches no ID and no name.
                return values[String(part.dropFirst())].map(String.init) ?? "999"
            }.joined(separator: "/")
        }
    }

    /// A user with one session or API token.
    struct Actor {
        /// nil for a service admin.
        let role: ProjectRole?
        /// nil for a session.
        let scopes: Set<TokenScope>?
        var isProjectToken = false
        let caller: Caller

        var description: String {
            let who = role?.rawValue ?? "admin"
            guard let scopes else { return who }
            return
                "\(who) with a token to \(scopes.map(\.rawValue).sorted())\(isProjectToken ? " for one project" : "")"
        }
    }

    let own: ProjectObjects
    let foreign: ProjectObjects
    let actors: [Actor]

    static func make(by admin: Caller) async throws -> AccessWorld {
        let own = try await makeProject("own", by: admin)
        let foreign = try await makeProject("foreign", by: admin)
        var actors = try await Self.actors(admin, as: nil, in: own.project)
        for role in ProjectRole.allCases {
            let created = try await admin.post(
                "users",
                [
                    "name": .text("the \(role)"), "password": .text(Caller.password), "role": .text(role.rawValue),
                    "projects": [.number(Double(own.project))],
                ])
            try #require(created.status == 201, "\(created.detail)")
            actors += try await Self.actors(admin.loggedIn("the \(role)"), as: role, in: own.project)
        }
        return AccessWorld(own: own, foreign: foreign, actors: actors)
    }

    private static func actors(_ caller: Caller, as role: ProjectRole?, in own: Int) async throws -> [Actor] {
        var actors = [Actor(role: role, scopes: nil, caller: caller)]
        for scope in TokenScope.allCases {
            let created = try await caller.post(
                "tokens", ["name": .text(scope.rawValue), "scopes": [.text(scope.rawValue)]])
            try #require(created.status == 201, "\(created.detail)")
            actors.append(
                Actor(role: role, scopes: [scope], caller: caller.with(token: created.json["token"].text)))
        }
        let all = TokenScope.allCases.map { JSON.text($0.rawValue) }
        let created = try await caller.post(
            "tokens", ["name": "own", "scopes": .list(all), "project": .number(Double(own))])
        try #require(created.status == 201, "\(created.detail)")
        actors.append(
            Actor(
                role: role, scopes: Set(TokenScope.allCases), isProjectToken: true,
                caller: caller.with(token: created.json["token"].text)))
        return actors
    }

    /// Creates a project with a task that was answered twice, contested and discarded.
    private static func makeProject(_ name: String, by admin: Caller) async throws -> ProjectObjects {
        let created = try await admin.post(
            "projects", ["name": .text(name), "kind": "classification", "labels": ["a", "b"], "policy": "2/2"])
        let project = created.json["id"].int
        let text = Array("A passage of the project \(name), long enough to stand alone.\n".utf8)
        let source = try await admin.upload(text, as: "text.txt", to: project).json
        try #require(try await admin.settledSource(source["id"].int, in: project)["state"].text == "ready")
        var last: JSON = .null
        for answer in ["a", "b"] {
            let person = try await admin.annotator("\(name) \(answer)")
            last = try await person.post("projects/\(project)/assignments").json
            let sent = try await person.post(
                "assignments/\(last["assignment"]["id"].int)/annotation", ["answer": .text(answer)])
            try #require(sent.status == 201, "\(sent.detail)")
        }
        let task = last["task"]["id"].int
        let act = try await admin.post("tasks/\(task)/adjudication", ["action": "discard"])
        try #require(act.status == 201, "\(act.detail)")
        return ProjectObjects(
            project: project, task: task, assignment: last["assignment"]["id"].int,
            adjudication: act.json["adjudication"]["id"].int)
    }
}
