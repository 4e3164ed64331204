import ArgumentParser
import BatchPrediction
import CommandSupport
import Importer
public import QuorumCore
import ServiceRecords

/// Options for reading the inputs of `quorum predict`. The columns are those of `quorum import`.
struct PredictionInputOptions: ParsableArguments {
    @Option(help: ArgumentHelp("Language of the inputs, such as en or pt-BR.", valueName: "tag"))
    var language: String?

    @Option(
        help: ArgumentHelp(
            "The audio stream of each recording, counted from 0 (default: one with speech).", valueName: "n"))
    var stream: Int?

    @Flag(help: "Also transcribe the chunks in which no speech was detected, such as singing.")
    var allChunks = false

    @Option(help: "Only this split of the version.")
    var split: Split?

    /// A worker sets this to transcribe the clips that a training has held out.
    @Flag(help: .private)
    var trainingTest = false

    @Option(help: ArgumentHelp("Column with the item's external id (default: id).", valueName: "column"))
    var id: String?

    @Option(
        help: ArgumentHelp(
            "The only column to send (default: the whole example, without its label).", valueName: "column"))
    var text: String?

    @Option(help: ArgumentHelp("Column with the first text of a pair (default: a).", valueName: "column"))
    var a: String?

    @Option(help: ArgumentHelp("Column with the second text of a pair (default: b).", valueName: "column"))
    var b: String?

    @Option(help: ArgumentHelp("Use no column for this role, such as id; may be repeated.", valueName: "role"))
    var ignore: [ImportRole] = []

    @OptionGroup var files: FileOptions

    func validate() throws {
        if let stream, stream < 0 { throw ValidationError("--stream \(stream) is out of range; streams count from 0.") }
    }

    func settings(for project: Project?) -> InputSettings {
        var columns = ImportColumns()
        if let id { columns.id = id }
        if let text { columns.text = text }
        if let a { columns.a = a }
        if let b { columns.b = b }
        columns.ignored = Set(ignore)
        var settings = InputSettings(language: language)
        settings.split = split
        settings.isTrainingTest = trainingTest
        settings.columns = columns
        settings.sendsOnlyText = text != nil
        settings.tables = files.tables
        settings.chunking = project?.chunking ?? .default
        settings.stream = stream
        settings.sendsAllChunks = allChunks
        return settings
    }
}

extension Split: ExpressibleByArgument {}
