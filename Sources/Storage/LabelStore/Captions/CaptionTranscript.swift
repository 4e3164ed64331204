package import QuorumCore

/// What a model heard in a recording, before it is divided into cues. All times are seconds of the recording.
package struct CaptionTranscript: Sendable, Hashable {
    package struct Word: Sendable, Hashable {
        package let timed: TimedText
        /// From 0 to 1, if the model gave it.
        package let confidence: Double?

        package init(_ timed: TimedText, confidence: Double?) {
            self.timed = timed
            self.confidence = confidence
        }
    }

    package struct Chunk: Sendable, Hashable {
        /// The whole transcript, which may be empty, with the chunk's start and end.
        package let transcript: TimedText
        /// The words whose start and end the model gave, in the order of the transcript.
        package let words: [Word]
        /// Where nobody speaks. The times of the other words are estimated around these pauses.
        package let pauses: [Range<Double>]
        /// The model's confidence in the transcript, from 0 to 1.
        package let score: Double?

        package init(_ transcript: TimedText, words: [Word] = [], pauses: [Range<Double>] = [], score: Double? = nil) {
            self.transcript = transcript
            self.words = words
            self.pauses = pauses
            self.score = score
        }
    }

    /// In order of time.
    package let chunks: [Chunk]
    /// The stated or else the detected language, whose rules say where a sentence ends.
    package let language: String?
    package var places: [PlaceToCheck]
    /// Whether each of `chunks` is only a cue without timed words, which is all that earlier releases stored.
    package private(set) var isFromCues = false

    package init(chunks: [Chunk], language: String?, places: [PlaceToCheck] = []) {
        self.chunks = chunks
        self.language = language
        self.places = places
    }
}

extension CaptionTranscript {
    /// The chunks and the language as JSON. The places are stored apart, because lists show them.
    package var stored: String {
        JSONTree.object(["chunks": .array(chunks.map(\.tree)), "language": language.map(JSONTree.string) ?? .null]).json
    }

    package init?(stored: String) {
        guard let tree = JSONTree(stored), let chunks = tree["chunks"]?.each(Chunk.init(tree:)) else { return nil }
        self.init(chunks: chunks, language: tree["language"]?.text)
    }

    init?(storedCues: String, language: String?) {
        guard let cues = JSONTree(storedCues)?.each({ TimedText(tree: $0, kind: .cue) }) else { return nil }
        self.init(chunks: cues.map { Chunk($0) }, language: language)
        isFromCues = true
    }
}

extension CaptionTranscript.Chunk {
    fileprivate var tree: JSONTree {
        var members = transcript.members
        members["words"] = .array(
            words.map { word in
                var members = word.timed.members
                members["confidence"] = word.confidence.map(JSONTree.init(real:))
                return .object(members)
            })
        members["pauses"] = .array(pauses.map { .object(JSONTree.times($0.lowerBound, $0.upperBound)) })
        members["score"] = score.map(JSONTree.init(real:))
        return .object(members)
    }

    fileprivate init?(tree: JSONTree) {
        let words = tree["words"]?.each { word in
            TimedText(tree: word, kind: .word).map { CaptionTranscript.Word($0, confidence: word["confidence"]?.real) }
        }
        guard let transcript = TimedText(tree: tree, kind: .cue), let words, let pauses = tree["pauses"]?.each(\.time)
        else { return nil }
        self.init(transcript, words: words, pauses: pauses, score: tree["score"]?.real)
    }
}

extension [PlaceToCheck] {
    /// The JSON in `caption_file.places`.
    var storedForCaptions: String {
        JSONTree.array(
            map { .object(JSONTree.times($0.start, $0.end).merging(["kind": .string($0.kind.rawValue)]) { $1 }) }
        )
        .json
    }

    init?(storedForCaptions text: String) {
        let places = JSONTree(text)?.each { tree -> PlaceToCheck? in
            guard let kind = tree["kind"]?.text.flatMap(PlaceToCheck.Kind.init), let time = tree.time else {
                return nil
            }
            return PlaceToCheck(kind: kind, start: time.lowerBound, end: time.upperBound)
        }
        guard let places else { return nil }
        self = places
    }
}

extension TimedText {
    fileprivate var members: [String: JSONTree] { JSONTree.times(start, end).merging(["text": .string(text)]) { $1 } }

    fileprivate init?(tree: JSONTree, kind: Kind) {
        guard let text = tree["text"]?.text, let time = tree.time else { return nil }
        self.init(text, start: time.lowerBound, end: time.upperBound, kind: kind)
    }
}

extension JSONTree {
    fileprivate init(real: Double) { self = .number("\(real)") }

    fileprivate static func times(_ start: Double, _ end: Double) -> [String: JSONTree] {
        ["start": JSONTree(real: start), "end": JSONTree(real: end)]
    }

    fileprivate var real: Double? { numeral.flatMap(Double.init) }

    fileprivate var time: Range<Double>? {
        guard let start = self["start"]?.real, let end = self["end"]?.real else { return nil }
        return start..<max(start, end)
    }

    /// Reads each element of an array. Returns nil if this is no array, or if an element cannot be read.
    fileprivate func each<Value>(_ read: (JSONTree) -> Value?) -> [Value]? {
        guard let elements, case let values = elements.compactMap(read), values.count == elements.count else {
            return nil
        }
        return values
    }
}
