import Transcripts

/// The optional fields of a request of the transcription API.
struct TranscriptionRequest: Hashable {
    /// What a request asks for. No model supports all of them.
    enum Style {
        /// Word times, as Whisper gives them.
        case timed
        /// Token probabilities, as OpenAI's later models give them.
        case scored
        /// The text alone.
        case plain
        /// Timed segments with their speakers.
        case diarised
    }

    let style: Style
    /// An ISO 639-1 code, or Whisper's own.
    let language: String?

    /// The requests to try, best first. Those without the language come last, because a wrong guess spoils every word.
    ///
    /// - Parameter tag: A BCP 47 tag.
    static func candidates(_ styles: [Style], forLanguage tag: String?) -> [TranscriptionRequest] {
        let languages: [String?] = WhisperLanguage.requestCode(of: tag).map { [$0, nil] } ?? [nil]
        return languages.flatMap { language in
            styles.map { TranscriptionRequest(style: $0, language: language) }
        }
    }

    func form(of wav: [UInt8], model: String, prompt: String?, in dialect: TranscriptionDialect) -> MultipartForm {
        var form = MultipartForm()
        form.add("model", model)
        form.add("response_format", style == .timed ? "verbose_json" : style == .diarised ? "diarized_json" : "json")
        switch style {
        case .timed: for granularity in ["word", "segment"] { form.add("timestamp_granularities[]", granularity) }
        case .scored: form.add("include[]", "logprobs")
        case .plain: break
        // OpenAI requires this beyond 30 seconds, and rejects a prompt.
        case .diarised: form.add("chunking_strategy", "auto")
        }
        if let language {
            form.add(dialect.takesLanguageList ? "languages[]" : "language", language)
        } else if dialect.assumesEnglish {
            form.add("language", "auto")
        }
        // Otherwise a line may end within the bytes of a character.
        if dialect.isWhisperCpp { form.add("split_on_word", "true") }
        if let prompt, style != .diarised { form.add("prompt", prompt) }
        form.add("file", file: wav, named: "audio.wav", type: "audio/wav")
        return form
    }
}
