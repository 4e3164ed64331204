internal import QuorumCore

/// The second transcript of text-to-speech corpora, in which `$5` is `five dollars`. It is kept among a task's fields.
package enum SpelledOutText {
    /// The field with the transcript that it spells out. Once the label differs from that, it is out of date.
    package static let originalField = "original_text"
    private static let fields = ["normalized_text", "normalised_text", "text_normalized"]

    package static func text(in field: (String) -> String?) -> String? {
        fields.compactMap(field).first { !$0.allSatisfy(\.isWhitespace) }
    }

    /// Whether it differs in more than case and punctuation.
    package static func differs(_ text: String, from transcript: String) -> Bool {
        text != transcript
            && TranscriptWords(text, normalisation: .default).keys
                != TranscriptWords(transcript, normalisation: .default).keys
    }
}
