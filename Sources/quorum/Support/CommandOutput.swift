import Exporter
import Foundation
import QuorumCore

/// The machine-readable output of commands.
enum CommandOutput {
    struct Failure: Encodable {
        let code: String
        let path: String?
        var row: Int?
        var field: String?
        let message: Message
        var gate: GateResult?
    }

    /// Encodes a value as one line with sorted keys.
    static func json(_ value: some Encodable, keys: JSONEncoder.KeyEncodingStrategy = .useDefaultKeys) throws -> String
    {
        let encoder = JSONEncoder()
        encoder.keyEncodingStrategy = keys
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        return String(decoding: try encoder.encode(value), as: UTF8.self)
    }
}
