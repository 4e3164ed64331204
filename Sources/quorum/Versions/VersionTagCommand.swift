import ArgumentParser
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

struct VersionTagCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "tag", abstract: "Give a version another name, such as production.",
        discussion: "A tag works wherever a version is named, and belongs to one version at a time.")

    @Argument(help: VersionOptions.versionHelp)
    var version: String

    @Argument(help: "The tag: letters, digits, dots, hyphens and underscores.")
    var tag: String

    @Flag(help: "Move the tag here if another version has it.")
    var move = false

    @Option(help: VersionOptions.actorHelp)
    var by: String

    @OptionGroup var subject: VersionOptions

    func run() async throws {
        try await subject.options.withStore { store in
            let frozen = try await store.version(version, ofProject: subject.project)
            let (user, _) = try await store.actor(named: by, requiring: .curate, in: frozen.project)
            try await store.versions.addTag(tag, to: frozen, moving: move, by: user.id, at: .now)
            try await subject.print([frozen], of: store)
        }
    }
}

struct VersionUntagCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(commandName: "untag", abstract: "Remove a tag from its version.")

    @Argument(help: "The tag to remove.")
    var tag: String

    @Option(help: VersionOptions.actorHelp)
    var by: String

    @OptionGroup var subject: VersionOptions

    func run() async throws {
        try await subject.options.withStore { store in
            let project = try await store.project(idOrName: subject.project)
            let (user, _) = try await store.actor(named: by, requiring: .curate, in: project.id)
            let version = try await store.versions.removeTag(tag, in: project.id, by: user.id, at: .now)
            try await subject.print([version], of: store)
        }
    }
}
