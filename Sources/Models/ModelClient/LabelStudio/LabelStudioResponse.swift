import Crypto
import Foundation
import QuorumCore
import ServiceRecords

/// A backend's response to `/setup` or `/predict`.
struct LabelStudioResponse {
    private static let maxVersionLength = 60

    private let body: JSONTree

    init(_ data: Data) throws(ModelError) {
        guard let body = JSONTree(String(decoding: data.standardJSON, as: UTF8.self)) else {
            guard data.first == UInt8(ascii: "{") else { throw ModelError(.invalidResponse, detail: "it is not JSON") }
            throw ModelError(.incompleteResponse, detail: "its JSON is cut off or damaged")
        }
        guard case .object = body else { throw ModelError(.invalidResponse, detail: "it is not a JSON object") }
        self.body = body
    }

    /// The model's version, as a short name without spaces or control characters.
    var version: String? {
        guard let text = body["model_version"]?.text ?? body["model_version"]?.numeral else { return nil }
        let name = text.split { !$0.isLetter && !$0.isNumber && !"._+:/".contains($0) }.joined(separator: "-")
        guard name.unicodeScalars.count > Self.maxVersionLength else { return name.isEmpty ? nil : name }
        // Long versions, such as the paths of checkpoints, often differ only at the end.
        let digest = SHA256.hash(data: Data(text.utf8)).prefix(4).map { String(format: "%02x", $0) }.joined()
        return String(name.unicodeScalars.prefix(Self.maxVersionLength - digest.count - 1)) + "-" + digest
    }

    /// The predictions for each task. Backends give a task one prediction, a list of them, or null.
    func predictions() throws(ModelError) -> [[JSONTree]] {
        guard let results = Self.unwrapped(body["results"] ?? body).elements else {
            throw ModelError(.invalidResponse, detail: "it has no list \"results\"")
        }
        return results.map(Self.unwrapped).map { $0 == .null ? [] : $0.elements ?? [$0] }
    }

    /// Some backends pass on the `ModelResponse` of label-studio-ml 2, whose `predictions` hold the list.
    private static func unwrapped(_ value: JSONTree) -> JSONTree { value["predictions"] ?? value }
}
