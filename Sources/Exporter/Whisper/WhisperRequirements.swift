internal import QuorumCore
internal import Transcripts

/// What an example needs so that Whisper can be trained on it: a known language, 30 seconds and 448 tokens at most.
struct WhisperRequirements {
    struct Findings {
        /// The limit that the example exceeds.
        var excess: Message?
        var caveats: [Message] = []
    }

    /// Four of the 448 tokens mark the language, the task, the absence of timestamps and the end.
    private static let maxTextTokens = 444

    private let features: FeatureOptions
    /// Whisper's encoder is also used to classify recordings, which needs neither tokens nor a language.
    let hasTranscripts: Bool

    /// Returns nil unless the features are Whisper's.
    init?(_ features: FeatureOptions?, kind: TaskKind) {
        guard let features, features.kind.isWhisper else { return nil }
        self.features = features
        hasTranscripts = kind == .transcription
    }

    /// The code of an example's language as Whisper spells it, or the language as stated if it has no code. Of several,
    /// the first counts.
    static func language(of example: Example) -> String? {
        guard let stated = example.language, !stated.isEmpty else { return nil }
        return WhisperLanguage.code(of: stated) ?? stated
    }

    func check(_ example: Example) -> Findings {
        var findings = Findings(excess: example.audio.map(features.truncates) == true ? "longer than 30 s" : nil)
        guard hasTranscripts else { return findings }
        if let caveat = caveat(onLanguage: Self.language(of: example)) { findings.caveats.append(caveat) }
        // A token has at least one byte.
        guard findings.excess == nil, example.answer.utf8.count > Self.maxTextTokens else { return findings }
        switch WhisperVocabulary.installed?.needsMoreTokens(than: Self.maxTextTokens, for: example.answer) {
        case nil:
            findings.caveats.append("the tokens were not counted; run scripts/install-whisper-vocabulary.sh")
        case true?:
            findings.excess = "more than 448 tokens"
            findings.caveats.append(
                "the transcript exceeds Whisper's 448 tokens; Quorum's training script uses its beginning, "
                    + "but other trainers need an export without such clips")
        case false?: break
        }
        return findings
    }

    private func caveat(onLanguage code: String?) -> Message? {
        guard let code else {
            return "the language is missing, so training has to guess it; set the files' language, "
                + "and export a new version"
        }
        if WhisperLanguage.isKnown(code), code != WhisperLanguage.cantonese || features.kind == .whisper128 {
            return nil
        }
        return "Whisper does not know the language; Quorum's training script starts from the one that sounds closest"
    }
}
