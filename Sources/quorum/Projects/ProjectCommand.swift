import ArgumentParser
import CommandSupport
import Foundation
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// `quorum project`: manages projects directly in the database.
struct ProjectCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "project", abstract: "List, show and create labeling projects.",
        discussion: "Works on the database of a server, which may be running.",
        subcommands: [ProjectListCommand.self, ProjectShowCommand.self, ProjectCreateCommand.self])
}

struct ProjectListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List projects with their task counts.")

    @OptionGroup var options: StoreOptions

    func run() async throws {
        try await options.withStore { store in
            for project in try await store.projects.all() {
                let line = ProjectLine(project, try await store.statistics.counts(of: project.id))
                try options.show(line, text: line.text)
            }
        }
    }

    private struct ProjectLine: Encodable {
        let id: Int64
        let name: String
        let kind: String
        let policy: String
        let tasks: [String: Int]

        init(_ project: Project, _ counts: ProjectCounts) {
            id = project.id.value
            name = project.name
            kind = project.kind.rawValue
            policy = project.policy.description
            tasks = Dictionary(
                uniqueKeysWithValues: TaskState.allCases.map { ($0.rawValue, counts.tasks[$0] ?? 0) })
        }

        var text: String {
            let states = TaskState.allCases.map { "\(tasks[$0.rawValue] ?? 0) \($0.rawValue)" }
            return "project \(id), \"\(name)\": \(kind), \(policy); \(states.joined(separator: ", "))"
        }
    }
}

struct ProjectShowCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Print a project's settings in the API's JSON format.")

    @Argument(help: "The project's name or id.")
    var project: String

    @OptionGroup var options: StoreOptions

    func run() async throws {
        try await options.withStore { store in
            let project = try await store.project(idOrName: project)
            let settings = ProjectJSON(project, wording: try await store.projects.wording(of: project.id), for: .owner)
            print(try CommandOutput.json(settings, keys: .convertToSnakeCase))
        }
    }
}

struct ProjectCreateCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "create", abstract: "Create a project from a file.",
        discussion: """
            The file contains the request body of POST /api/v1/projects, as JSON or YAML:
              {"name": "Mood", "kind": "classification", "labels": ["glad", "sad"], "policy": "2/3"}

            It may also be a bare form, a labeling configuration of Label Studio or the settings of an Argilla \
            dataset. A warning names each thing that is left out or changed.
            """)

    @Argument(help: ArgumentHelp("The same as --from.", valueName: "file"))
    var file: String?

    @Option(help: ArgumentHelp("The file; - for standard input.", valueName: "file"))
    var from: String?

    @Option(help: "The project's name (default: the one in the file, or else the file's).")
    var name: String?

    @Option(
        help: ArgumentHelp("The quorum policy (default: the one in the file, or else 2/3).", valueName: "agree/max"))
    var policy: String?

    @Option(help: ArgumentHelp("The owner's account name; it must be an admin.", valueName: "name"))
    var owner: String

    @OptionGroup var options: StoreOptions

    func run() async throws {
        guard let path = from ?? file, from == nil || file == nil else {
            throw ValidationError("Give one file with --from.")
        }
        try await options.withStore { store in
            guard let source = String(validating: try content(of: path), as: UTF8.self) else {
                throw CommandFailure("unreadable", "\(path) is not UTF-8; save it in that encoding", path: path)
            }
            let (project, dropped) = try await OperatorProjects(store: store).create(
                from: source, overrides: ["name": name, "policy": policy].compactMapValues { $0 },
                defaultName: path == "-" ? nil : URL(filePath: path).deletingPathExtension().lastPathComponent,
                ownedBy: owner)
            let status = StatusLine(isShown: false, printsLines: false)
            for sentence in dropped { status.print("warning: \(sentence)") }
            let settings = ProjectJSON(project, wording: try await store.projects.wording(of: project.id), for: .owner)
            try options.show(settings, text: "Created project \(project.id), \"\(project.name)\".")
        }
    }

    private func content(of file: String) throws -> Data {
        if file == "-" { return FileHandle.standardInput.readDataToEndOfFile() }
        do {
            return try Data(contentsOf: URL(fileURLWithPath: file))
        } catch {
            throw CommandFailure("unreadable", "\(file) cannot be read: \(error.localizedDescription)", path: file)
        }
    }
}
