import ArgumentParser
import Foundation

/// The long options of a command, without their dashes.
///
/// ArgumentParser lists them only in the JSON of `--experimental-dump-help`, from which the manual is also made.
struct OptionList {
    private struct Dump: Decodable {
        let command: Command
    }

    private struct Command: Decodable {
        var arguments: [Parameter]?
        var subcommands: [Command]?
        var shouldDisplay: Bool?

        var documented: [String] { (arguments ?? []).filter(\.shouldDisplay).flatMap(\.longNames) }

        var documentedInSubcommands: [String] {
            (subcommands ?? []).filter { $0.shouldDisplay != false }
                .flatMap { $0.documented + $0.documentedInSubcommands }
        }
    }

    private struct Parameter: Decodable {
        struct Name: Decodable {
            let kind: String
            let name: String
        }

        let names: [Name]?
        let shouldDisplay: Bool

        var longNames: [String] { (names ?? []).filter { $0.kind == "long" }.map(\.name) }
    }

    private let command: Command

    init(of type: any ParsableCommand.Type) {
        command = (try? JSONDecoder().decode(Dump.self, from: Data(type._dumpHelp().utf8)))?.command ?? Command()
    }

    /// Including the hidden ones.
    var own: Set<String> { Set((command.arguments ?? []).flatMap(\.longNames)) }

    /// In the order of the help.
    var documented: [String] { command.documented }

    var documentedInSubcommands: Set<String> { Set(command.documentedInSubcommands) }
}
