internal import QuorumCore
internal import ServiceRecords

/// Finds the speakers that an export's files do not tell apart, and those that are in training and in another split.
struct SpeakerSurvey {
    private let format: ExportFormat
    /// The rows that lack their speaker. Formats with a file for each source are counted by source.
    private var unnamed: [SourceID?: [String: Int]] = [:]
    private var trained: Set<String> = []
    private var heldOut: [String: Int] = [:]

    init(_ format: ExportFormat) { self.format = format }

    mutating func add(_ example: Example) {
        guard let audio = example.audio,
            audio.speaker != nil || example.source.cutting.splitsChannels || example.group != example.source.sha256
        else { return }
        if !isSpeakerWritten(of: example) {
            let file = format.info.sharding == .perSource ? example.source.id : nil
            unnamed[file, default: [:]][example.speaker, default: 0] += 1
        }
        if example.split == .train {
            trained.insert(example.speaker)
        } else if let speaker = audio.speaker, speaker != example.group {
            // The quality gate compares the groups.
            heldOut[speaker, default: 0] += 1
        }
    }

    /// The number of rows for each caveat.
    var caveats: [Message: Int] {
        let mixed: Message =
            "the speaker is one of several, which this format cannot tell apart; jsonl, nemo, kaldi and eaf keep speakers"
        let leaked: Message =
            "the speaker is also in the training split, so scores on them say little about new voices"
        return [
            mixed: unnamed.values.filter { $0.count > 1 }.flatMap(\.values).reduce(0, +),
            leaked: heldOut.filter { trained.contains($0.key) }.values.reduce(0, +),
        ].filter { $0.value > 0 }
    }

    private func isSpeakerWritten(of example: Example) -> Bool {
        switch format.implementation {
        case is LJSpeechFormat.Type, is CTMFormat.Type: false
        case is SRTFormat.Type, is WebVTTFormat.Type: example.utterance != nil
        default: true
        }
    }
}
