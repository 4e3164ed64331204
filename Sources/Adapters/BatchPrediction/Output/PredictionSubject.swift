import Consensus
import CoreAlgorithms
import DatasetReader
import Importer
import ModelClient
import QuorumCore
import ServiceRecords

/// What a row of predictions is about, in the terms that `quorum import` resolves to tasks.
struct PredictionSubject: Sendable {
    /// Of a table's row or an imported item; nil for a chunk or passage.
    var id: String?
    var source: String
    var sha256: String
    /// Seconds of a recording, or bytes of a text.
    var start: Double?
    var end: Double?
    var text: String?
    var pair: TextPair?
    /// What the model got in place of `text`, if a row's example has other columns.
    var example: String?
    /// Keeps a row's group if the import of its prediction creates the item.
    var group: String?
    /// Those of a form, in place of the text.
    var fields: [String: JSONTree] = [:]
    /// In seconds of the recording. Only the rows for captions have them.
    var pauses: [Range<Double>]?
    /// Where the model's words do not fit the speech, in seconds of the recording.
    var places: [PlaceToCheck] = []

    /// Identifies it across runs, also if its file is renamed or its table has grown.
    var key: UInt64 {
        let position = id.map { [$0] } ?? [sha256, "\(start ?? 0)", "\(end ?? 0)"]
        guard fields.isEmpty else { return (position + [JSONTree.object(fields).json]).stableHash }
        return (position + [text ?? "", pair?.a ?? "", pair?.b ?? ""] + [example].compactMap { $0 }).stableHash
    }

    var isRecording: Bool { id == nil && text == nil && pair == nil && fields.isEmpty }

    mutating func setFields(of form: Form, from values: [String: JSONTree]) {
        guard !form.named.fields.isEmpty else { return }
        text = nil
        pair = nil
        fields = values.filter { form[field: $0.key]?.type.isFile == false }
    }

    /// Tells a person where to look.
    var location: String {
        if let id { return "\(source), item \(id)" }
        return isRecording
            ? "\(source) at \(((start ?? 0) * 10).rounded() / 10) s" : "\(source) at byte \(Int64(start ?? 0))"
    }

    /// One line of the output.
    ///
    /// - Parameter answer: nil for silence. The row tells the import that this time is covered.
    func row(_ answer: ModelAnswer?, by model: String, to question: ModelQuestion) -> String {
        let strings = [
            "id": id, "source": source, "source_sha256": sha256, "text": text?.isEmpty == true ? nil : text,
            "a": pair?.a, "b": pair?.b, "example": example, "group": group, "model": model,
        ]
        var members = strings.compactMapValues { $0.map(JSONTree.string) }
        for (name, value) in ["start": start, "end": end, "score": answer?.score] {
            members[name] = value.map(JSONTree.init(number:))
        }
        members["pauses"] = pauses.map { pauses in
            .array(pauses.map { .array([JSONTree(number: $0.lowerBound), JSONTree(number: $0.upperBound)]) })
        }
        if !places.isEmpty { members["places"] = .array(places.map(JSONTree.init(place:))) }
        let form = question.form
        members["words"] = answer.flatMap { words(of: $0, in: form) }
        let reason = ImportRole.reason.rawValue
        let isReasonTaken =
            form.named.fields.contains { $0.name.lowercased() == reason }
            || form.named.questions.contains { $0.name.lowercased() == reason }
        members[isReasonTaken ? ImportRole.otherReasonColumn : reason] = answer?.reason.map { .string($0.text) }
        guard let sole = form.bareQuestion else {
            // An import takes a column with one of these names for the form's, so it can hold nothing else.
            let answers = FormAnswer(answer?.label ?? "").members
            for field in form.fields { members[field.name] = fields[field.name] }
            for asked in form.questions { members[asked.name] = answers[asked.name] }
            return JSONTree.object(members).json
        }
        members["label"] = answer.map { sole.question.valueType.value(of: $0.label) } ?? .string("")
        return JSONTree.object(members).json
    }

    private func words(of answer: ModelAnswer, in form: Form) -> JSONTree? {
        var words: [Range<Int>: [String: JSONTree]] = [:]
        for word in answer.words {
            words[word.start..<word.end, default: [:]]["confidence"] = JSONTree(number: word.confidence)
        }
        for word in answer.times {
            let times = ["time": word.seconds, "start": word.extent?.lowerBound, "end": word.extent?.upperBound]
            for case (let name, let seconds?) in times {
                let milliseconds = (max(0, (start ?? 0) + seconds) * 1000).rounded()
                words[word.range, default: [:]][name] = JSONTree(number: milliseconds / 1000)
            }
        }
        guard !words.isEmpty, let transcript = form.mainValue(in: answer.label) else { return nil }
        let scalars = Array(transcript.unicodeScalars)
        return .array(
            words.sorted { $0.key.lowerBound < $1.key.lowerBound }.map { range, members in
                let word = String(String.UnicodeScalarView(scalars[range]))
                return .object(members.merging(["word": .string(word)]) { first, _ in first })
            })
    }
}

extension PredictionSubject {
    /// Reads a row of the output again.
    init?(row: JSONTree, form: Form) {
        guard let source = row["source"]?.text, let sha256 = row["source_sha256"]?.text else { return nil }
        self.init(
            id: row["id"]?.text, source: source, sha256: sha256, start: row["start"]?.numeral.flatMap(Double.init),
            end: row["end"]?.numeral.flatMap(Double.init), text: row["text"]?.text,
            pair: row["a"]?.text.flatMap { a in row["b"]?.text.map { TextPair(a: a, b: $0) } })
        pauses = row["pauses"]?.elements?.compactMap { pause in
            let edges = pause.elements?.compactMap { $0.numeral.flatMap(Double.init) } ?? []
            return edges.count == 2 && edges[0] < edges[1] ? edges[0]..<edges[1] : nil
        }
        places = (row["places"]?.elements ?? []).compactMap { place in
            let edges = ["start", "end"].compactMap { place[$0]?.numeral.flatMap(Double.init) }
            guard let kind = place["kind"]?.text.flatMap(PlaceToCheck.Kind.init), edges.count == 2,
                edges.allSatisfy(PredictedChunk.seconds.contains)
            else { return nil }
            return PlaceToCheck(kind: kind, start: edges[0], end: edges[1])
        }
        if form.bareQuestion != nil { example = row["example"]?.text }
        setFields(of: form, from: row.members ?? [:])
    }
}

extension JSONTree {
    fileprivate init(place: PlaceToCheck) {
        self = .object([
            "kind": .string(place.kind.rawValue), "start": JSONTree(number: place.start),
            "end": JSONTree(number: place.end),
        ])
    }

    fileprivate init(number: Double) { self = .number(Int64(exactly: number).map { "\($0)" } ?? "\(number)") }
}

extension [String] {
    /// Is the same in every process, unlike `hashValue`.
    var stableHash: UInt64 {
        reduce(0) { seed, part in
            var part = part
            return part.withUTF8 { ByteHash.hash(UnsafeRawBufferPointer($0), seed: seed) }
        }
    }
}
