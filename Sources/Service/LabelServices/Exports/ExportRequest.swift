package import Exporter
internal import QuorumCore

/// The format and options of an export. They have the same meaning as in `quorum export`.
package struct ExportRequest: Codable, Sendable, Equatable, NamedSchema, ConstrainedSchema {
    package static let schemaName = "ExportVersionRequest"
    static let allColumns = "all"
    package static let constraints: [String: JSONSchema] = [
        "format": .cases(of: ExportFormat.self),
        "features": .cases(of: FeatureKind.self),
        "dtype": .cases(of: FeatureDType.self),
        "columns": .array(.enumeration(ExtraColumn.allCases.map(\.rawValue) + [allColumns])),
        "tags": .cases(of: TagHandling.self),
        "min_support": .integer(minimum: 0),
        "styles": .array(.cases(of: ExportStyle.self)),
        "max_line_length": .range(CaptionLimits.lineLengthRange), "max_lines": .range(CaptionLimits.linesRange),
    ]

    /// The format of the files.
    package var format: String
    /// Why the export should be written even if it fails the quality gate.
    package var reason: String?
    /// The quality gate's rules for which findings stop the export, such as `leakage:fail`.
    var failOn: String?
    /// The audio features to precompute, such as `whisper-80`.
    var features: String?
    /// The precision of the features. The default is `float32`.
    var dtype: String?
    /// Leaves out the examples that exceed Whisper's 30 seconds or 448 tokens. It needs Whisper's `features`.
    var omitTooLong: Bool?
    /// The extra columns to include.
    package var columns: [String]?
    /// Keeps examples whose labels meet all of these conditions, such as `verdict=pass`, `tone=4|5` or `tone>=4`. Without
    /// `question`, `chat` then writes the chats themselves, and `preference` pairs a kept reply with one that is not.
    var keep: [String]?
    /// Keeps examples whose label has at least this many votes.
    var minSupport: Int?
    /// Keeps examples with at least this agreement, from 0 to 1.
    var minAgreement: Double?
    /// Keeps examples in these languages.
    package var languages: [String]?
    /// Keeps examples of these speakers or other groups.
    package var groups: [String]?
    /// Keeps examples that people labeled since this model began to predict: a model's name, or `latest`.
    package var sinceModel: String?
    /// Keeps examples whose label from people differs from the task's prediction.
    var corrected: Bool?
    /// What to do with tags such as `[silence]` in transcripts. The default is `keep`. `empty` removes them, and `omit`
    /// also leaves out the examples that have nothing else.
    var tags: String?
    /// The question of a form to export as a project of its kind. A format of one label needs it if several fit.
    package var question: String?
    /// Other ways to write a format, such as `captions` for subtitles, or `messages` for a chat model's preferences.
    var styles: [String]?
    /// The characters on a line of captions. The default is 42, and fewer in East Asian and Southeast Asian scripts.
    var maxLineLength: Int?
    /// The lines in a cue of captions. The default is 2.
    var maxLines: Int?
    /// How long a cue of captions may last, from 1 to 60 seconds. The default is 7.
    var maxCueSeconds: Double?
    /// One of `list_local_models`, which first finds the word times of the transcripts that have none.
    package var align: String?
    /// The size of a shard in bytes.
    var shardSize: Int64?
    /// Where the dataset will be published, for its card.
    var url: String?
    /// The organisation that made the dataset.
    var creator: String?
    /// The licence of the sources that have none recorded.
    var licence: String?

    package init(format: String) { self.format = format }

    /// The export on which Whisper is trained. Its gate looks only for shared sound, because a model of one's own
    /// voice is tested on that voice.
    package init(forWhisperWith melBins: Int, question: String?, reason: String?) {
        format = "parquet"
        features = "whisper-\(melBins)"
        failOn = "leakage.audio:fail"
        self.question = question
        self.reason = reason
    }

    var defaultGateRules: String {
        ExportFormat(rawValue: format)?.defaultGateRules(acceptsFindings: reason != nil) ?? GateResult.defaultRules
    }

    var hasOptions: Bool { self != ExportRequest(format: format) }

    /// The same request as arguments of `quorum export`. Each field is the option of that name, and a list repeats it.
    package func arguments() throws -> [String] {
        let renamed = ["reason": "accept", "languages": "language", "groups": "group", "styles": "style"]
        return (JSONTree(try storedJSON())?.members ?? [:]).sorted { $0.key < $1.key }.flatMap { field, value in
            let option = "--" + (renamed[field] ?? field.replacing("_", with: "-"))
            if case .bool(let isSet) = value { return isSet ? [option] : [] }
            return (value.elements ?? [value]).map { "\(option)=\($0.text ?? $0.json)" }
        }
    }

    /// Whether an existing export's gate result fits this request: the rules are the same, and any failures were
    /// accepted for the same reason.
    package func isSatisfied(by gate: GateResult) -> Bool {
        gate.failOn == (failOn ?? defaultGateRules) && (gate.failures.isEmpty || gate.reason == reason)
    }
}
