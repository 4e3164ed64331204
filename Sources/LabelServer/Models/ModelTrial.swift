import Foundation
import LabelServices
import ModelClient
import QuorumCore
import ServiceRecords

/// Asks a model about one made-up item, to find a wrong address, key or name. No task leaves the server.
struct ModelTrial {
    /// Somebody waits for the result.
    private static let maxTimeout = 60
    private static let sampleText = "Maria thanked the team in Lisbon for the quick delivery."

    let settings: ModelSettings
    let question: ModelQuestion
    let medium: MediaKind

    /// - Throws: `ModelError` if the model cannot be used.
    func run(key: String?, allowsPrivate: Bool) async throws {
        var settings = settings
        settings.limits.timeout = min(settings.limits.timeout, Self.maxTimeout)
        let predictor = settings.predictor(for: question, key: key, audio: Silence(), allowsPrivate: allowsPrivate)
        _ = try await predictor.prepare()
        // Setting a backend up has tried its address and key, and it is not sent a name.
        guard settings.api != .labelStudio else { return }
        do {
            while true {
                guard let outcome = try await predictor.predict([ModelItem(id: 1, content: sample)]).outcomes?.first
                else { continue }
                // A refusal is about the item, but these would happen to every task.
                guard let problem = outcome.problem, [.promptTruncated, .incompleteResponse].contains(problem.code)
                else { return }
                throw ModelError(problem.code, detail: problem.detail, usage: .zero)
            }
        } catch let error as ModelError where medium == .audio && error.usage != nil {
            // The model has listened. There may be no valid answer to silence.
        }
    }

    private var sample: ModelItem.Content {
        let named = question.form.fieldsInMetadata.map { ($0.name, Self.value(of: $0)) }
        let fields = named.isEmpty ? nil : JSONTree.object(Dictionary(uniqueKeysWithValues: named)).json
        guard medium == .text else {
            var span = Silence.span
            span.metadata = fields
            return .audio(span, recording: 1)
        }
        let pair = question.form.hasPair ? TextPair(a: "You are welcome, Maria.", b: "No.") : nil
        let text = Self.sampleText
        return .text(TextSpan(startByte: 0, endByte: Int64(text.utf8.count), text: text, pair: pair, metadata: fields))
    }

    private static func value(of field: FormField) -> JSONTree {
        let text = JSONTree.string(sampleText)
        let value: JSONTree =
            switch field.type {
            case .text, .markdown: text
            case .chat: .array(["user", "assistant"].map { .object(["role": .string($0), "content": text]) })
            case .image: .object(["key": .string(""), "type": .string("image/png")])
            case .audio: .null
            }
        return field.isList ? .array([value, value]) : value
    }
}

/// One second without sound, and a black picture.
private struct Silence: ModelAudio {
    private static let png =
        "iVBORw0KGgoAAAANSUhEUgAAACAAAAAgAQAAAABbAUdZAAAADElEQVR42mNgGNwAAACgAAGO+7G0AAAAAElFTkSuQmCC"
    private static let sampleRate = 16_000

    static let span = AudioSpan(
        sampleRate: sampleRate, startSample: 0, endSample: Int64(sampleRate), start: 0, end: 1, cut: .end,
        confidence: 1, mediaKey: "", peakDBFS: -120, rmsDBFS: -120)

    /// A 16-bit mono WAV file.
    func wav(of chunks: [AudioSpan]) -> [UInt8] {
        let length = 2 * Self.sampleRate
        var file: [UInt8] = []
        func append(_ tag: String, _ words: Int...) {
            file += tag.utf8
            for word in words { withUnsafeBytes(of: UInt32(word).littleEndian) { file += $0 } }
        }
        append("RIFF", 36 + length)
        // PCM in one channel; samples and bytes per second; 2 bytes per frame and 16 bits per sample.
        append("WAVEfmt ", 16, 0x0001_0001, Self.sampleRate, length, 0x0010_0002)
        append("data", length)
        return file + [UInt8](repeating: 0, count: length)
    }

    func peaks(of chunk: AudioSpan) -> [UInt8]? { nil }

    func picture(_ key: String) -> [UInt8]? { Data(base64Encoded: Self.png).map { [UInt8]($0) } }

    func url(of item: ModelItem) throws -> String { throw ModelError(.unreadableAudio) }
}

struct ModelTrialJSON: Codable, Sendable, NamedSchema {
    static let schemaName = "ModelTrial"

    /// Why the model cannot be used. null if the model responded as it should.
    @Nullable var problem: ModelProblemJSON?
}
