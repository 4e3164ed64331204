package import ArgumentParser
import Foundation
import QuorumCore

extension ParsableCommand {
    /// The version for the `--version` flag of a program, or an empty string if the arguments are for a subcommand.
    ///
    /// ArgumentParser passes the flag on to every subcommand, where it would clash with `--version NAME`: an incomplete
    /// `quorum export --version v1` would print Quorum's version and succeed.
    package static var programVersion: String {
        let isForRoot = CommandLine.arguments.dropFirst().allSatisfy {
            ["--version", "--help", "-h", "help"].contains($0)
        }
        return isForRoot ? QuorumVersion.current : ""
    }

    /// Parses a program's arguments, and calls `run` with the command that they name.
    ///
    /// After an error, the process exits with 1 for a failed gate, and with 2 for bad usage or input.
    ///
    /// - Parameter subcommands: The root that parses all arguments but the first, in place of the program.
    @MainActor package static func launch(
        _ arguments: [String], parsedBy subcommands: (any ParsableCommand.Type)? = nil,
        run: @MainActor (sending any ParsableCommand) async throws -> Void
    ) async {
        let root = subcommands ?? Self.self
        do {
            let command: any ParsableCommand
            do {
                command = try root.parseAsRoot(subcommands == nil ? arguments : Array(arguments.dropFirst()))
            } catch {
                guard let advice = advice(on: arguments, after: error, of: root) else { throw error }
                exitWithUsageError(advice)
            }
            try await run(command)
        } catch {
            CommandFailure.reportToServer(error)
            guard root.exitCode(for: error) == .validationFailure else { root.exit(withError: error) }
            exitWithUsageError(root.fullMessage(for: error))
        }
    }

    /// Looks for mistyped names. This happens only after parsing has failed, so that it costs other runs nothing.
    private static func advice(on arguments: [String], after error: any Error, of root: any ParsableCommand.Type)
        -> String?
    {
        guard root.exitCode(for: error) == .validationFailure else { return nil }
        // In `--label -x`, the word that looks like an option is meant as a value.
        let problem = root.message(for: error)
        guard !problem.hasPrefix("Missing value") else { return nil }
        let invocation = Invocation(arguments, of: Self.self)
        return invocation.unknownNameError ?? invocation.surplusFilesError(problem)
    }

    /// Exits with 2, where ArgumentParser would exit with 64.
    package static func exitWithUsageError(_ message: String) -> Never {
        FileHandle.standardError.write(Data((message + "\n").utf8))
        exit(withError: ExitCode(2))
    }
}
