import LabelServices
import LabelStore
import QuorumCore
import ServiceRecords

/// The validated name and details of an uploaded file.
struct UploadMetadata: Sendable {
    static let maxFilenameLength = 255
    static let maxDetailLength = 200

    /// The values of `cut`. `segments` and `speakers` are for a transcript, which cuts its recording.
    enum Cut: String, CaseIterable, Sendable {
        case pauses, whole, lines, segments, speakers

        var places: Cutting.Places {
            switch self {
            case .pauses, .segments, .speakers: .pauses
            case .whole: .whole
            case .lines: .lines
            }
        }
    }

    /// The values of `as`.
    enum Content: String, CaseIterable {
        case items, predictions, annotations, gold
    }

    /// The values of `channels`.
    enum Channels: String, CaseIterable, Codable, Sendable {
        case mix, split

        init(_ cutting: Cutting) { self = cutting.splitsChannels ? .split : .mix }
    }

    let filename: String
    let details: SourceDetails
    let cutting: Cutting
    let companion: CompanionOptions

    /// - Throws: `DomainError` that names the invalid field.
    init(
        filename: String, group: String?, language: String?, licence: String?, consent: String?, cut: Cut?,
        channels: Channels?, stream: Int?, content: Content?, model: String?, author: String?
    ) throws {
        self.filename = try FieldRules.name(filename, field: "filename", maxLength: Self.maxFilenameLength)
        func detail(_ value: String?, _ field: String) throws -> String? {
            try FieldRules.optionalName(value, field: field, maxLength: Self.maxDetailLength)
        }
        details = try SourceDetails(
            group: detail(group, "group"), language: detail(language, "language"), licence: detail(licence, "licence"),
            consent: detail(consent, "consent"))
        cutting = Cutting(cut?.places ?? .pauses, splitsChannels: channels == .split).with(stream: stream)
        companion = try CompanionOptions(
            subject: content?.rawValue, cut: cut == .segments || cut == .speakers ? cut?.rawValue : nil,
            model: detail(model, "model"), author: detail(author, "author"))
    }
}
