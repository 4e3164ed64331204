internal import QuorumCore
internal import ServiceRecords

// The JSON in the columns of `caption_file`.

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

extension [AudioTrack] {
    /// The JSON in `caption_file.tracks`.
    var storedForCaptions: String {
        let trees = map { track in
            var members = ["index": JSONTree(integer: track.index), "speech": JSONTree(real: track.speechSeconds)]
            members["title"] = track.title.map(JSONTree.string)
            members["language"] = track.language.map(JSONTree.string)
            return JSONTree.object(members)
        }
        return JSONTree.array(trees).json
    }

    init?(storedForCaptions text: String) {
        let tracks = JSONTree(text)?.each { tree -> AudioTrack? in
            guard let index = tree["index"]?.integer, let speech = tree["speech"]?.real else { return nil }
            return AudioTrack(
                index: index, title: tree["title"]?.text, language: tree["language"]?.text, speechSeconds: speech)
        }
        guard let tracks else { return nil }
        self = tracks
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
