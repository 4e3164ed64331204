import Testing

@testable import ArgumentParser
@testable import quorum

/// ArgumentParser runs these checks by itself only in the debug configuration, which the test build does not use.
@Suite struct CommandDeclarationTests {
    @Test func noCommandHasClashingOrUnreachableArguments() throws {
        var commands: [any ParsableCommand.Type] = [Quorum.self, ExportSubcommands.self]
        var count = 0
        while let command = commands.popLast() {
            try command._validate(parent: nil)
            commands += command.configuration.subcommands
            count += 1
        }
        #expect(count > 30)
    }
}
