package import QuorumCore

/// Why a transcript cannot be read.
package struct TranscriptError: Explained, Equatable, Sendable, CustomStringConvertible {
    package let path: String
    /// One-based; nil if the error is about the whole file.
    package let line: Int?
    /// What is wrong and what to do.
    package let message: Message

    package var description: String { explanation.text }

    package var explanation: Message { "\(path): \(line.map { "line \($0): " } ?? "")\(message)" }
}

/// A decoded file, as the readers get it.
struct TranscriptText {
    let path: String
    let utf8: [UInt8]

    func error(line: Int? = nil, _ message: Message) -> TranscriptError {
        TranscriptError(path: path, line: line, message: message)
    }

    func error(at offset: Int, _ message: Message) -> TranscriptError {
        let before = utf8.prefix(offset)
        return error(line: max(before.count { $0 == 0x0A }, before.count { $0 == 0x0D }) + 1, message)
    }
}

/// What a reader found in a file, before it is checked and sorted.
struct TranscriptContent {
    var tool: String
    var transcripts: [TimedTranscript]
    var isTranslation = false
    var notes: [Message] = []
    var losses: [Message] = []
}

extension [String] {
    /// The names of tiers or columns, as a message lists them.
    var quoted: String { prefix(20).map { "\"\($0.prefix(60))\"" }.joined(separator: ", ") + (count > 20 ? ", …" : "") }
}
