import ArgumentParser

/// `quorum clean`: what `quorum measure --write-clean` does, without the checks and in the format of the input.
struct CleanCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "clean",
        abstract: "Write a copy of a dataset without duplicates and leaks, with a log of the changes.",
        discussion: """
            It reads the same data as quorum measure, and leaves your files as they are:

              quorum clean data/ --out clean --keep test
              quorum clean reviews.csv --no-split

            Data without splits is divided into train, validation and test, unless you pass --no-split.
            """)

    @OptionGroup
    var data: DataOptions

    @OptionGroup
    var described: SettingsOptions

    @Option(help: ArgumentHelp("The new folder for the cleaned splits and changes.csv.", valueName: "dir"))
    var out = "clean"

    @Option(
        help: ArgumentHelp(
            "input is the format of the input files; standard is CSV for CSV and TSV and otherwise Parquet.",
            valueName: "format"))
    var cleanFormat = MeasureCommand.CleanedFormat.input

    @OptionGroup(title: "Cleaning")
    var cleaning: CleaningOptions

    @OptionGroup(title: "Embeddings")
    var embedding: EmbeddingOptions

    @OptionGroup(title: "Memory")
    var memory: MemoryOptions

    @Flag(help: "Search all rows, even where that takes over a minute.")
    var thorough = false

    @Flag(help: "Print no summary and no progress.")
    var quiet = false

    func validate() throws { try embedding.requireOneSource() }

    func run() async throws {
        var command = try MeasureCommand.parse(["--checks", "none"])
        command.isOnlyCleaning = true
        command.data = data
        command.described = described
        command.writeClean = out
        command.cleanFormat = cleanFormat
        command.cleaning = cleaning
        command.embedding = embedding
        command.memory = memory
        command.checks.thorough = thorough
        command.output.quiet = quiet
        try await command.run()
    }
}
