extension ChatValue {
    /// Its JSON Schema, in the subset that OpenAI's strict mode, vLLM and llama.cpp share.
    ///
    /// It is built as text, because models write an object's members in the schema's order.
    func schema(isBounded: Bool) -> String {
        // OpenAI takes 1,000 values in all enums together, so the longest give way.
        var lengths = enumLengths.sorted()
        while lengths.reduce(0, +) > 1000, let longest = lengths.last { lengths.removeAll { $0 == longest } }
        return schema(isBounded: isBounded, maxEnum: lengths.last ?? 0)
    }

    private var enumLengths: [Int] {
        switch self {
        case .choice(let labels), .quotes(let labels, _): Self.fitInEnum(labels) ? [labels.count] : []
        case .integer(let points): points.map { [$0.count] } ?? []
        case .list(let value, _), .nullable(let value): value.enumLengths
        case .object(let members): members.flatMap(\.value.enumLengths)
        case .text, .reason: []
        }
    }

    private func schema(isBounded: Bool, maxEnum: Int) -> String {
        func schema(of value: ChatValue) -> String { value.schema(isBounded: isBounded, maxEnum: maxEnum) }
        switch self {
        case .choice(let labels) where labels.count <= maxEnum && Self.fitInEnum(labels):
            return #"{"type":"string","enum":[\#(labels.map(\.quoted).joined(separator: ","))]}"#
        case .reason where isBounded: return #"{"type":"string","maxLength":\#(ChatReason.maxLength)}"#
        case .text, .reason, .choice: return #"{"type":"string"}"#
        case .integer(let points?) where points.count <= maxEnum:
            return #"{"type":"integer","enum":[\#(points.map { String($0) }.joined(separator: ","))]}"#
        case .integer: return #"{"type":"integer"}"#
        case .list(let element, let count):
            let least = count.lowerBound > 0 ? #","minItems":\#(count.lowerBound)"# : ""
            let bounds = isBounded ? #"\#(least),"maxItems":\#(count.upperBound)"# : ""
            return #"{"type":"array","items":\#(schema(of: element))\#(bounds)}"#
        case .quotes(let labels, let textBytes):
            let quote = ChatValue.object([
                ("text", .text(maxLength: textBytes)), ("occurrence", .integer(nil)), ("label", .choice(labels)),
            ])
            return schema(of: .list(quote, count: 0...Self.maxSpans(inBytes: textBytes)))
        case .object(let members):
            let properties = members.map { "\($0.name.quoted):\(schema(of: $0.value))" }
            let names = members.map(\.name.quoted).joined(separator: ",")
            return #"{"type":"object","properties":{\#(properties.joined(separator: ","))},"#
                + #""required":[\#(names)],"additionalProperties":false}"#
        case .nullable(let value): return #"{"anyOf":[\#(schema(of: value)),{"type":"null"}]}"#
        }
    }

    /// OpenAI rejects an enum for quotation marks in a value, for more than 1,000 values, or for more than 250 with over
    /// 15,000 characters. The instructions list the labels in any case.
    private static func fitInEnum(_ labels: [String]) -> Bool {
        let length = labels.reduce(0) { $0 + $1.unicodeScalars.count }
        let fits = labels.count <= 250 || (labels.count <= 1000 && length <= 15_000)
        return fits && !labels.contains { $0.utf8.contains(UInt8(ascii: "\"")) }
    }
}
