import ArgumentParser
import LabelServices
import QuorumCore
import ServiceRecords

/// How `quorum import` cuts the recordings and documents that it is given.
struct ImportRecordingOptions: ParsableArguments {
    enum Channels: String, ExpressibleByArgument, CaseIterable {
        case mix, split
    }

    @Flag(help: "Make one task of each recording or document, instead of cutting it.")
    var whole = false

    @Flag(help: "Make one task of each line of the documents in a folder or an archive.")
    var lines = false

    @Option(help: "Mix a recording's channels, or cut each on its own, as for the two sides of a call.")
    var channels = Channels.mix

    @Option(help: ArgumentHelp("The audio track of a video, counted from 0 (default: the best).", valueName: "n"))
    var stream: Int?

    func validate() throws {
        guard let stream, !Cutting.streams.contains(stream) else { return }
        throw ValidationError("--stream must be from 0 to \(Cutting.streams.upperBound).")
    }

    var cutting: Cutting { Cutting(whole ? .whole : .pauses, splitsChannels: channels == .split).with(stream: stream) }
    var documentCutting: Cutting { Cutting(whole ? .whole : lines ? .lines : .pauses) }
}

/// What `quorum import` records about a file.
struct SourceDetailOptions: ParsableArguments {
    @Option(help: ArgumentHelp("The speaker or other group that must stay in one split.", valueName: "name"))
    var fileGroup: String?

    @Option(help: "The language, such as en or German.")
    var language: String?

    @Option(help: "The licence, such as CC-BY-4.0.")
    var licence: String?

    @Option(help: ArgumentHelp("Where the consent of the people in it is recorded.", valueName: "reference"))
    var consent: String?

    func validated() throws -> SourceDetails {
        func detail(_ value: String?, _ field: String) throws -> String? {
            try FieldRules.optionalName(value, field: field, maxLength: 200)
        }
        return try SourceDetails(
            group: detail(fileGroup, "file-group"), language: detail(language, "language"),
            licence: detail(licence, "licence"), consent: detail(consent, "consent"))
    }
}
