/// One row of a corpus: a recording or a part of it, with what is known about it.
package struct Clip: Sendable {
    /// Where its content is.
    package enum Content: Hashable, Sendable {
        /// A recording by the name that the manifest has for it.
        case named(String)
        /// A recording on this machine, and its name in the corpus.
        case file(path: String, name: String)
        /// A text instead of a recording, as class folders and mixed exports have them.
        case text(String)
    }

    /// A part of a recording, in seconds.
    package struct Part: Hashable, Sendable {
        package var start: Double
        /// nil for the end of the recording.
        package var end: Double?
        /// Zero-based.
        package var channel: Int?

        package init(start: Double = 0, end: Double? = nil, channel: Int? = nil) {
            (self.start, self.end, self.channel) = (start, end, channel)
        }

        /// Reads NeMo's `offset` and `duration`. NeMo reads to the end for a duration of 0.
        init(offset: Double, duration: Double?) {
            self.init(start: offset, end: duration.flatMap { $0 == 0 ? nil : offset + $0 })
        }
    }

    /// The member that lists it, and its zero-based row there.
    package let manifest: String
    package let row: Int
    package var content: Content
    /// nil for the whole recording.
    package var part: Part?
    /// Its `start` and `end`, or NeMo's `duration`. They may also say where in a longer recording it was cut from.
    package var statedPart: Part?
    package var hasUnreadableTimes = false
    /// Whether its part ends well after its recording, so that some of its words may not be heard.
    package var isCutShort = false
    package var id: String?
    package var transcript: String?
    /// A label, a rating, or a JSON list of labels.
    package var label: String?
    /// What is heard in it, if it may be one of a form's segments.
    package var event: String?
    /// What a recogniser heard.
    package var hypothesis: String?
    package var annotator: String?
    package var speaker: String?
    package var group: String?
    package var language: String?
    package var split: String?
    /// The other fields as a JSON object. Parsed, they would take ten times the memory.
    package var otherFields: String?
    /// The files in a form's further fields.
    package var files: [any ClipFile] = []
}

/// A file that belongs to a clip, beside its recording.
package protocol ClipFile: Sendable {
    /// Where the file is on this machine, or nil if a table embeds the file.
    var localPath: String? { get }
}
