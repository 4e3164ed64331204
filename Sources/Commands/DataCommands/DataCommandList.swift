package import ArgumentParser

/// The commands of this module, from which a program composes its root command.
package enum DataCommandList {
    package static var checking: [any ParsableCommand.Type] {
        [
            MeasureCommand.self, CleanCommand.self, InitCommand.self, SearchCommand.self, EvaluateCommand.self,
            MapReduceCommand.self,
        ]
    }
    package static var chunk: any ParsableCommand.Type { ChunkCommand.self }
    package static var generate: any ParsableCommand.Type { GenerateCommand.self }
    package static var consensus: any ParsableCommand.Type { ConsensusCommand.self }

    /// Returns the short help that the arguments ask for, if the command has one.
    package static func shortHelp(for arguments: [String]) -> String? {
        MeasureCommand.asksForShortHelp(arguments) ? MeasureCommand.shortHelp : nil
    }
}
