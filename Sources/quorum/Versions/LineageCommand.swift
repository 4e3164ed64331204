import ArgumentParser
import CommandSupport
import Foundation
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// `quorum lineage`: traces data forward to versions and exports.
struct LineageCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "lineage",
        abstract: "Find the versions and exports that contain a file, a group, a person's answers or an example.",
        discussion: "To trace an exported example back to its source, read lineage.jsonl in the export.")

    @Option(help: ArgumentHelp("A recording or other file, by name, id or SHA-256.", valueName: "file"))
    var source: String?

    @Option(help: ArgumentHelp("A speaker or author, by the group name in uploads and imports.", valueName: "name"))
    var group: String?

    @Option(help: ArgumentHelp("A person's answers and decisions, by account name or pseudonym.", valueName: "name"))
    var annotator: String?

    @Option(help: ArgumentHelp("An example, by its id in an export.", valueName: "id"))
    var example: String?

    @Option(help: "The project, by name or id (default: all projects).")
    var project: String?

    @OptionGroup var options: StoreOptions

    func validate() throws { _ = try subject() }

    func run() async throws {
        try await options.withStore { store in
            for (project, lineage) in try await trace(subject(), in: store) {
                if options.json {
                    print(try CommandOutput.json(LineageJSON(lineage, in: project.id), keys: .convertToSnakeCase))
                } else {
                    show(lineage, in: project)
                }
            }
        }
    }

    private func subject() throws -> Lineage.Subject {
        guard let subject = Lineage.Subject(source: source, group: group, annotator: annotator, example: example) else {
            throw ValidationError("Give exactly one of --source, --group, --annotator and --example.")
        }
        return subject
    }

    /// - Throws: `CommandFailure` if no project has the subject, so that a typo never reads as "not exported".
    private func trace(_ subject: Lineage.Subject, in store: LabelStore) async throws -> [(Project, Lineage)] {
        let projects: [Project] =
            if let project { [try await store.project(idOrName: project)] } else { try await store.projects.all() }
        var results: [(Project, Lineage)] = []
        var notFoundMessage = "There are no projects yet."
        for project in projects {
            do throws(StoreError) {
                results.append((project, try await store.versions.lineage(of: subject, in: project.id)))
            } catch {
                guard error.code == .notFound else { throw error }
                notFoundMessage = error.message.text
            }
        }
        guard !results.isEmpty else { throw CommandFailure("not_found", notFoundMessage) }
        return results
    }

    private func show(_ lineage: Lineage, in project: Project) {
        print(project.name.escapingControlCharacters)
        for source in lineage.sources {
            print("  source \(source.id): \(source.filename.escapingControlCharacters), \(source.sha256)")
        }
        if lineage.versions.isEmpty { print("  not in any version") }
        for match in lineage.versions {
            let splits = match.splits.sorted { $0.key < $1.key }.map { "\($0.key.rawValue) \($0.value)" }
            print(
                "  \(match.version.name): \(match.count) of \(match.version.exampleCount) examples "
                    + "(\(splits.joined(separator: ", ")))")
            if match.exports.isEmpty { print("    not in any export") }
            for found in match.exports { print("    " + found.export.summary(matches: found.count)) }
            for model in match.models { print("    learned by the model \(model)") }
        }
    }
}
