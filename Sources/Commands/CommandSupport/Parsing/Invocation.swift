import ArgumentParser
import Foundation

/// A command line that ArgumentParser has refused, and the command that it names.
///
/// Listing a command's options takes time, so nothing here runs for a command line that parses.
struct Invocation {
    private static let builtInOptions: Set = [
        "help", "help-hidden", "experimental-dump-help", "generate-completion-script",
    ]

    private let program: any ParsableCommand.Type
    private let arguments: [String]
    private let command: any ParsableCommand.Type
    /// The leading arguments that name the command, such as `user` and `list`.
    private let path: [String]
    private let options: OptionList

    /// - Parameter arguments: Without the program's name.
    init(_ arguments: [String], of program: any ParsableCommand.Type) {
        var command = program
        var path: [String] = []
        for argument in arguments {
            guard let next = command.configuration.subcommands.first(where: { $0._commandName == argument }) else {
                break
            }
            command = next
            path.append(argument)
        }
        self.program = program
        self.arguments = arguments
        self.command = command
        self.path = path
        options = OptionList(of: command)
    }

    /// The error for an unknown command or option, with the usage. Nil if all names are known.
    ///
    /// An unknown name is reported first, because other errors often follow from it.
    var unknownNameError: String? {
        (unknownCommand ?? unknownOption).map(usageError)
    }

    /// The parser's error with advice, if it is about more files than the one that a dataset's command takes.
    func surplusFilesError(_ message: String) -> String? {
        guard message.lowercased().contains("unexpected argument"), options.own.isSuperset(of: ["train", "test"]) else {
            return nil
        }
        return usageError(
            "\(message). Name splits with --train and --test, or give their folder or a quoted pattern such as '*.csv'."
        )
    }

    private func usageError(_ problem: String) -> String {
        let usage = program.usageString(for: command).replacingOccurrences(of: "\n", with: "\n       ")
        return """
            Error: \(problem.escapingControlCharacters)
            Usage: \(usage)
              See '\(fullName) --help' for more information.
            """
    }

    private var fullName: String { (["quorum"] + path).joined(separator: " ") }

    private var unknownCommand: String? {
        let subcommands = command.configuration.subcommands
        guard !subcommands.isEmpty, let typed = arguments.dropFirst(path.count).first, !typed.hasPrefix("-"),
            typed != "help"
        else { return nil }
        let names = subcommands.filter { $0.configuration.shouldDisplay }.map { $0._commandName }
        var meant = NameSuggestions.commands(for: typed, among: names)
        if meant.isEmpty, path.isEmpty, FileManager.default.fileExists(atPath: typed) { meant = ["measure \(typed)"] }
        return "Unknown command '\(typed)'. "
            + (Self.question(meant.map { "\(fullName) \($0)" })
                ?? "The commands are: \(names.joined(separator: ", ")).")
    }

    private var unknownOption: String? {
        let known = options.own.union(Self.builtInOptions)
        for argument in arguments.prefix(while: { $0 != "--" }) where argument.hasPrefix("-") {
            let typed = String(argument.prefix { $0 != "=" })
            let name = String(typed.drop { $0 == "-" })
            let isUnknown =
                typed.hasPrefix("--") ? !known.contains(name) : name.count > 1 && name.first?.isLetter == true
            guard isUnknown else { continue }
            let meant = NameSuggestions.options(
                for: name, of: path, among: options.documented,
                ofOtherCommands: OptionList(of: program).documentedInSubcommands)
            return "Unknown option '\(typed)'." + (Self.question(meant).map { " " + $0 } ?? "")
        }
        return nil
    }

    private static func question(_ choices: [String]) -> String? {
        let quoted = choices.map { "'\($0)'" }
        guard let last = quoted.last else { return nil }
        let others = quoted.dropLast().joined(separator: ", ")
        return others.isEmpty ? "Did you mean \(last)?" : "Did you mean \(others) or \(last)?"
    }
}
