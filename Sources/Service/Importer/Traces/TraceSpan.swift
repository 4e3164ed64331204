internal import DatasetReader
internal import Foundation
internal import QuorumCore
internal import TableIO

/// What an import needs of one span, or of one row with an input and an output.
struct TraceSpan {
    enum Kind {
        case modelCall
        /// A span that may enclose model calls, such as that of an agent.
        case enclosing
        /// The run of a tool, an embedding or a search, whose input is no chat.
        case other
    }

    /// Nil if the span stands alone.
    let trace: String?
    let kind: Kind
    /// In any unit, since only the order within a trace matters. A missing time is the other one, or else 0.
    let start, end: Double
    let input, output, system, tools, conversation, model: String?
    /// Whether the messages come from the `gen_ai` attributes.
    let followsConventions: Bool

    private static let modelKinds: Set = [
        "chat", "generatecontent", "textcompletion", "generation", "llm", "chatmodel",
    ]
    private static let otherKinds: Set = ["executetool", "tool", "embedding", "embeddings", "retrieval", "retriever"]

    /// - Parameter isGrouped: False to take the span as a chat of its own, whatever its trace.
    init(_ values: SpanValues, isGrouped: Bool) {
        trace = isGrouped ? values[.trace].map(Self.traceID) : nil
        followsConventions = values[.inputMessages] != nil || values[.outputMessages] != nil
        input = values[.inputMessages] ?? values[.input]
        output = values[.outputMessages] ?? values[.output]
        system = values[.system]
        tools = values[.tools]
        conversation = values[.conversation]
        model = values[.model]
        let stated = (values[.operation] ?? values[.kind]).map(SpanValues.plain) ?? ""
        if !isGrouped || Self.modelKinds.contains(stated) || followsConventions && values[.operation] == nil {
            kind = .modelCall
        } else {
            kind = Self.otherKinds.contains(stated) ? .other : .enclosing
        }
        let times = isGrouped ? [values[.start], values[.end]].compactMap { $0.flatMap(Self.time) } : []
        start = times.first ?? 0
        end = times.last ?? 0
    }

    private static func time(_ text: String) -> Double? {
        if let number = Double(text) { return number.isFinite ? number : nil }
        return (try? TimestampReader().timestamp(text)).map { Double($0.milliseconds) }
    }

    /// Returns an ID of OpenTelemetry in hexadecimal, as its viewers show it. Protobuf's own JSON has it in Base64.
    private static func traceID(_ text: String) -> String {
        if text.utf8.count == 34, text.hasPrefix("0x") { return String(text.dropFirst(2)) }
        guard text.utf8.count == 24, text.hasSuffix("=="), let bytes = Data(base64Encoded: text) else { return text }
        return bytes.map { String(format: "%02x", $0) }.joined()
    }
}
