import ArgumentParser
import CommandSupport
import LabelStore

/// `quorum person`: lists the personal data stored about someone.
struct PersonCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "person",
        abstract: "List all personal data about a user or a speaker, as for a GDPR access request.",
        discussion: "Prints one JSON object per record, with its kind and values. Times are milliseconds since 1970.")

    @OptionGroup var location: DataFolderOptions

    @Option(help: ArgumentHelp("The user's name.", valueName: "name"))
    var user: String?

    @Option(help: ArgumentHelp("The speaker or author: the group set on their uploads.", valueName: "name"))
    var speaker: String?

    func validate() throws {
        guard (user == nil) != (speaker == nil) else {
            throw ValidationError("specify exactly one of --user or --speaker.")
        }
    }

    func run() async throws {
        try await location.withStore(json: false) { store in
            let records =
                if let user { try await store.erasure.personalData(ofUser: user) } else {
                    try await store.erasure.personalData(ofSpeaker: speaker ?? "")
                }
            for record in records { print(try CommandOutput.json(record)) }
        }
    }
}
