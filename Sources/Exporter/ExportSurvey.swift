internal import CoreAlgorithms
internal import QuorumCore
internal import ServiceRecords

/// What the first pass finds in the exported examples, for the schema and the dataset card.
struct ExportSurvey: Sendable {
    struct SplitStatistics: Sendable {
        var rows = 0
        /// Bytes of the recordings, features and texts.
        var payload: Int64 = 0
        var seconds = 0.0
        /// The hash of each group, since there can be as many as rows.
        var groups: Set<UInt64> = []

        mutating func add(_ example: Example, mediaSize: Int64) {
            rows += 1
            var group = example.group
            groups.insert(group.withUTF8 { ByteHash.hash(UnsafeRawBufferPointer($0), seed: 0) })
            switch example.chunk.content {
            case .audio(let span):
                seconds += span.duration
                payload += mediaSize
            case .text(let span):
                for case let text? in [span.text, span.pair?.a, span.pair?.b] { payload += Int64(text.utf8.count) }
            }
        }
    }

    private(set) var splits: [Split: SplitStatistics] = [:]
    private(set) var hasAudio = false
    private(set) var hasPassages = false
    private(set) var hasMetadata = false
    private var hasSpeakers = false
    private var hasChannels = false
    /// Whether any comparison was imported as chat messages.
    private(set) var hasConversationalPairs = false
    private var turnMembers: Set<String> = []
    private(set) var hasTools = false
    var hasFieldFiles = false
    private(set) var sampleRates: Set<Int> = []
    private(set) var languages: Set<String> = []
    private(set) var licences: Set<String> = []
    private(set) var sources: Set<SourceID> = []
    /// The source of the previous example, which the next one usually shares.
    private var latestSource: SourceID?
    /// The number of sources with each name, without its folders and its extension.
    private(set) var sourceStems: [String: Int] = [:]
    private(set) var sourcesWithoutLicence: Set<SourceID> = []
    private(set) var sourcesWithoutConsent: Set<SourceID> = []
    /// The number of examples for each kind of decision.
    private(set) var deciders: [LabelSource: Int] = [:]
    /// The number of examples with at least one answer.
    private(set) var answered = 0
    /// The number of answered examples whose answers all match the label.
    private(set) var unanimous = 0
    private var agreementSum = 0.0
    /// Each example's split; nil for examples that are not exported.
    private(set) var splitsByOrdinal: [Split?]
    private(set) var hasFiles = false
    /// The number of examples that the filter left out.
    var filtered = 0
    /// The number of examples that the format cannot hold, by reason.
    var skipped: [Message: Int] = [:]
    /// How often each tag was removed, in lower case.
    var removedTags: [String: Int] = [:]
    /// The number of recordings that are longer than their features.
    var truncated = 0
    /// The number of exported examples that exceed one of Whisper's limits.
    var tooLong = 0
    /// The number of examples with each of the format's caveats.
    var caveats: [Message: Int] = [:]
    /// Caveats that are newer than their format. They stay out of the export's files, whose bytes must not change.
    var notices: [Message: Int] = [:]

    /// - Parameter examples: The number of examples when the version was frozen.
    init(examples: Int) {
        splitsByOrdinal = Array(repeating: nil, count: examples)
    }

    var rows: Int { splits.values.reduce(0) { $0 + $1.rows } }

    var warnings: [String] { Self.sentences(caveats) }

    var noticeTexts: [String] { Self.sentences(notices) }

    private static func sentences(_ counts: [Message: Int]) -> [String] {
        counts.map { "In \($0.value) of the rows, \($0.key)." }.sorted()
    }

    var nonEmptySplits: [Split] { Split.allCases.filter { splits[$0] != nil } }

    /// The share of answers that match the label, averaged over answered examples.
    var meanAgreement: Double { answered == 0 ? 0 : agreementSum / Double(answered) }

    /// The sample rate that all recordings share, if any.
    var sampleRate: Int? { sampleRates.count == 1 ? sampleRates.first : nil }

    var content: ExportSchema.Content {
        .init(
            hasAudio: hasAudio, hasPassages: hasPassages, hasMetadata: hasMetadata, sampleRate: sampleRate,
            hasSpeakers: hasSpeakers, hasChannels: hasChannels, hasFieldFiles: hasFieldFiles, turnMembers: turnMembers,
            hasModelLabels: deciders[.model] != nil)
    }

    /// - Parameter mediaSize: The size of the recording and its features in bytes.
    mutating func add(_ example: Example, mediaSize: Int64) {
        for part in example.tasks {
            splitsByOrdinal[part.ordinal] = part.split
            turnMembers.formUnion(part.task.turnMembers)
            if part.chunk.source != latestSource { add(part.source) }
        }
        hasFiles = hasFiles || !example.task.files.isEmpty
        hasTools = hasTools || example.tools != nil
        if example.chunk.content.metadata != nil { hasMetadata = true }
        switch example.chunk.content {
        case .audio(let span):
            hasAudio = true
            sampleRates.insert(span.sampleRate)
            if span.speaker != nil || span.channel != nil { hasSpeakers = true }
            if span.channel != nil { hasChannels = true }
        case .text:
            hasPassages = true
            hasConversationalPairs =
                hasConversationalPairs || PreferencePair(trainedOn: example)?.isConversational == true
        }
        splits[example.split, default: SplitStatistics()].add(example, mediaSize: mediaSize)
        deciders[example.labelSource, default: 0] += 1
        add(example.label)
    }

    private mutating func add(_ label: ConsensusLabel) {
        guard label.votes > 0 else { return }
        answered += 1
        agreementSum += label.agreement
        if label.support == label.votes { unanimous += 1 }
    }

    private mutating func add(_ source: Source) {
        latestSource = source.id
        guard sources.insert(source.id).inserted else { return }
        sourceStems[ExampleKey.stem(of: source.filename), default: 0] += 1
        if let language = source.details.language, !language.isEmpty { languages.insert(language) }
        if let licence = source.details.licence, !licence.isEmpty {
            licences.insert(licence)
        } else {
            sourcesWithoutLicence.insert(source.id)
        }
        if source.details.consent?.isEmpty ?? true { sourcesWithoutConsent.insert(source.id) }
    }
}
