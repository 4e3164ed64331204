internal import QuorumCore
internal import TableIO

/// Converts OTLP's `AnyValue`, in which each value is wrapped in an object that names its type.
enum OTLPValue {
    /// Returns the content of a string, and the plain JSON of a structured value. Nil for an empty value.
    static func text(of value: NestedCell) -> String? {
        guard value.isObject else { return value.string }
        guard let (type, content) = value.members.first else { return nil }
        if SpanValues.plain(type) == "stringvalue" { return content.string }
        var json: [UInt8] = []
        append(value, to: &json)
        return String(decoding: json, as: UTF8.self)
    }

    private static func append(_ value: NestedCell?, to json: inout [UInt8]) {
        guard let (type, content) = value?.members.first else {
            json += "null".utf8
            return
        }
        switch SpanValues.plain(type) {
        case "arrayvalue":
            json.append(UInt8(ascii: "["))
            for (index, element) in values(in: content).enumerated() {
                if index > 0 { json.append(UInt8(ascii: ",")) }
                append(element, to: &json)
            }
            json.append(UInt8(ascii: "]"))
        case "kvlistvalue":
            json.append(UInt8(ascii: "{"))
            for (index, pair) in values(in: content).enumerated() {
                if index > 0 { json.append(UInt8(ascii: ",")) }
                json.appendJSONString(pair.member("key")?.string ?? "")
                json.append(UInt8(ascii: ":"))
                append(pair.member("value"), to: &json)
            }
            json.append(UInt8(ascii: "}"))
        // OTLP writes 64-bit integers as strings.
        case "intvalue": json += content.string.flatMap { Int64($0) }.map { Array(String($0).utf8) } ?? content.json
        default: json += content.json
        }
    }

    private static func values(in container: NestedCell) -> [NestedCell] { container.member("values")?.children ?? [] }
}
