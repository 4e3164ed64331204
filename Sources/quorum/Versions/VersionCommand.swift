import ArgumentParser
import CommandSupport
import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords
import VersionMeasures

/// `quorum version`: manages dataset versions directly in the database.
struct VersionCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "version", abstract: "Freeze, tag and compare dataset versions of a project.",
        discussion: "Works on the database of a server, which may be running. Use quorum export to write a version to "
            + "files. For the version of Quorum itself, run quorum --version.",
        subcommands: [
            VersionListCommand.self, VersionShowCommand.self, VersionFreezeCommand.self, VersionDiffCommand.self,
            VersionTagCommand.self, VersionUntagCommand.self, VersionExportsCommand.self,
        ])
}

/// The options shared by the `version` subcommands.
struct VersionOptions: ParsableArguments {
    static var versionHelp: ArgumentHelp { "The version's name, a tag, or at least eight digits of its digest." }

    static var actorHelp: ArgumentHelp {
        ArgumentHelp("The account to record in the audit log; it must have permission to freeze.", valueName: "name")
    }

    @Option(help: ArgumentHelp("The project, by name or id.", valueName: "project"))
    var project: String

    @OptionGroup var options: StoreOptions

    /// Prints one line for each of these versions of the project, and one for each note.
    func print(_ versions: [DatasetVersion], of store: LabelStore, notes: [Message] = []) async throws {
        guard let first = versions.first else { return }
        let history = try await store.versions.versionHistory(of: first.project)
        for version in versions {
            try options.show(
                VersionJSON(version, in: history, notes: notes),
                text: ([summary(of: version, in: history)] + notes.map(\.text)).joined(separator: "\n"))
        }
    }

    private func summary(of version: DatasetVersion, in history: VersionHistory) -> String {
        var line = "\(version.name): \(version.exampleCount) example\(version.exampleCount == 1 ? "" : "s")"
        if version.erasedCount > 0 { line += " (\(version.erasedCount) erased since)" }
        line += ", \(version.createdAt.iso8601), \(version.digest)"
        if let parent = history.parent(of: version) { line += ", parent \(parent.name)" }
        if history.isSnapshot(version) { line += ", snapshot of a training" }
        if history.keepsSplits(version) { line += ", imported splits" }
        if let judge = history.judge(of: version) { line += ", verdicts of \(judge.escapingControlCharacters)" }
        let tags = history.tags(of: version)
        return tags.isEmpty ? line : "\(line), tags: \(tags.joined(separator: " "))"
    }
}

struct VersionListCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(commandName: "list", abstract: "List a project's versions.")

    @Flag(help: "Also list the snapshots that trainings have learned from.")
    var snapshots = false

    @OptionGroup var subject: VersionOptions

    func run() async throws {
        try await subject.options.withStore { store in
            let project = try await store.project(idOrName: subject.project)
            let history = try await store.versions.versionHistory(of: project.id)
            try await subject.print(history.versions(withSnapshots: snapshots), of: store)
        }
    }
}

struct VersionShowCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(commandName: "show", abstract: "Show one version.")

    @Argument(help: VersionOptions.versionHelp)
    var version: String

    @OptionGroup var subject: VersionOptions

    func run() async throws {
        try await subject.options.withStore { store in
            try await subject.print([store.version(version, ofProject: subject.project)], of: store)
        }
    }
}

struct VersionFreezeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "freeze", abstract: "Freeze the settled tasks of a project as a new version.",
        discussion: "If a version with the same content exists, it is returned instead.")

    @Option(help: VersionOptions.actorHelp)
    var by: String

    @Option(help: ArgumentHelp("The proportions of train, validation and test (default: 8:1:1).", valueName: "a:b:c"))
    var ratios: String?

    @Option(help: ArgumentHelp("The random seed for assigning groups to splits.", valueName: "n"))
    var seed: UInt64 = 0

    @Flag(help: "Include gold tasks, labeled with their known answers.")
    var includeGold = false

    @Flag(help: "Keep the splits that items were imported with. The ratios then divide only the other items.")
    var keepSplits = false

    @Flag(help: "Keep texts that say the same in other words in one split, in this and every later version.")
    var tieRewordings = false

    @Option(
        help: ArgumentHelp(
            "Label the tasks that nobody has answered with this model's latest verdicts.", valueName: "model"))
    var judge: String?

    @OptionGroup var subject: VersionOptions

    func validate() throws { _ = try shares() }

    func run() async throws {
        try await subject.options.withStore { store in
            let project = try await store.project(idOrName: subject.project)
            let (version, notes) = try await OperatorProjects(store: store).freeze(
                project.id, ratios: try shares(), seed: seed, includesGold: includeGold, keepsSplits: keepSplits,
                tiesRewordings: tieRewordings, judge: judge, findTies: TextTies.ofQualityGate, by: by)
            try await subject.print([version], of: store, notes: notes)
        }
    }

    private func shares() throws -> (train: Double, validation: Double, test: Double)? {
        guard let ratios else { return nil }
        let shares = ratios.split(separator: ":", omittingEmptySubsequences: false).map { Double($0) }
        guard shares.count == 3, let train = shares[0], let validation = shares[1], let test = shares[2] else {
            throw ValidationError("--ratios \(ratios) is not three numbers; use the form 8:1:1.")
        }
        let sum = train + validation + test
        return sum > 0 ? (train / sum, validation / sum, test / sum) : (train, validation, test)
    }
}
