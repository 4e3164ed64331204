import ArgumentParser
import Exporter
import LabelStore

/// The options of `quorum export` that choose its columns and rows, and describe the dataset.
struct ExportContentOptions: ParsableArguments {
    @Option(
        name: .customLong("columns"),
        help: ArgumentHelp(
            "Columns to add, separated by commas, or \"all\" for all that apply.",
            discussion: ExtraColumn.allCases.map { "\($0.rawValue): \($0.summary)" }.joined(separator: "\n"),
            valueName: "names"),
        transform: { text in try validating { try ExtraColumn.parse([text]) } })
    var columnSets: [Set<ExtraColumn>] = []

    @Option(help: ArgumentHelp("Export one question of a form, as a project of its kind.", valueName: "name"))
    var question: String?

    @Option(
        help: ArgumentHelp(
            "Another way to write chat, preference, squad, srt or webvtt. Can be repeated.",
            discussion: ExportStyle.allCases.map { "\($0.rawValue): \($0.summary)" }.joined(separator: "\n")))
    var style: [ExportStyle] = []

    @Option(
        help: ArgumentHelp(
            "Keep examples with this label, such as verdict=pass, 'tone=4|5' or 'tone>=4'. Can be repeated.",
            discussion: "Without --question, chat then writes the chats themselves, and preference pairs a kept reply "
                + "with one that is not.", valueName: "condition"))
    var keep: [String] = []

    @Option(help: ArgumentHelp("Keep examples with at least this many matching answers.", valueName: "count"))
    var minSupport: Int?

    @Option(help: ArgumentHelp("Keep examples with at least this agreement, from 0 to 1.", valueName: "fraction"))
    var minAgreement: Double?

    @Option(help: "Keep examples in this language, such as en, en-US or German. Can be repeated.")
    var language: [String] = []

    @Option(help: "Keep examples of this speaker or group. Can be repeated.")
    var group: [String] = []

    @Option(
        defaultAsFlag: ModelHistory.latest, parsing: .next,
        help: ArgumentHelp(
            "Keep examples that people labeled since this model's first prediction.", valueName: "name"))
    var sinceModel: String?

    @Flag(help: "Keep examples whose label from people differs from the task's prediction.")
    var corrected = false

    @Option(
        help: ArgumentHelp(
            "What to do with tags such as [silence] in transcripts.",
            discussion: "empty removes them, and omit also leaves out the examples that have nothing else."))
    var tags = TagHandling.keep

    @Option(help: "Where the dataset will be published, for the card and Croissant.")
    var url: String?

    @Option(help: ArgumentHelp("The organisation that made the dataset.", valueName: "name"))
    var creator: String?

    @Option(help: "The licence of sources that have none recorded.")
    var licence: String?

    var columns: Set<ExtraColumn> { Set(columnSets.joined()) }

    func validate() throws {
        _ = try validating { (try filter(), try metadata()) }
    }

    func filter() throws(ExportError) -> ExportFilter {
        try ExportFilter(
            minSupport: minSupport, minAgreement: minAgreement, languages: language, groups: group,
            sinceModel: sinceModel, corrected: corrected, keep: keep)
    }

    func metadata() throws(ExportError) -> ExportMetadata {
        try ExportMetadata(url: url, creator: creator, licence: licence)
    }
}

extension TagHandling: ExpressibleByArgument {}
extension ExportStyle: ExpressibleByArgument {}

/// Reports an `ExportError` as a usage error.
private func validating<Value>(_ body: () throws -> Value) throws -> Value {
    do {
        return try body()
    } catch let error as ExportError {
        throw ValidationError(error.description)
    }
}
