internal import QuorumCore
internal import TableIO

/// The members, attributes or cells of a span that an import reads, as texts.
///
/// Names are compared without case and punctuation, so `traceId`, `trace_id` and `TraceId` are the same.
struct SpanValues {
    enum Key {
        case trace, start, end, operation, kind, conversation, model
        case inputMessages, outputMessages, input, output, system, tools
        /// An object or a list with further values.
        case attributes, events
    }

    private static let keys: [String: Key] = [
        "traceid": .trace, "contexttraceid": .trace,
        "starttimeunixnano": .start, "starttime": .start, "starttimestamp": .start, "timeunixnano": .start,
        "timestamp": .start, "endtimeunixnano": .end, "endtime": .end, "endtimestamp": .end,
        "genaioperationname": .operation,
        "openinferencespankind": .kind, "spankind": .kind, "spantype": .kind, "runtype": .kind, "type": .kind,
        "genaiconversationid": .conversation, "sessionid": .conversation, "genairequestmodel": .model,
        "genaiinputmessages": .inputMessages, "genaioutputmessages": .outputMessages,
        "input": .input, "inputs": .input, "inputvalue": .input,
        "output": .output, "outputs": .output, "outputvalue": .output,
        "genaisysteminstructions": .system, "genaitooldefinitions": .tools,
        "attributes": .attributes, "spanattributes": .attributes, "context": .attributes, "events": .events,
    ]
    /// The starts of the names, under which nested attributes may hold a value.
    private static let prefixes = Set(keys.keys.flatMap { name in (1..<name.count).map { String(name.prefix($0)) } })

    private var texts: [Key: String] = [:]

    subscript(key: Key) -> String? { texts[key] }

    static func plain(_ name: String) -> String { name.lowercased().filter { $0.isLetter || $0.isNumber } }

    /// Returns what a column holds. Flat tables put `attributes.` before the name of an attribute.
    static func key(ofColumn name: String) -> Key? {
        let name = plain(name)
        return keys[name] ?? keys[String(name.trimmingPrefix("span").trimmingPrefix("attributes"))]
    }

    /// Adds a value, unless the span already has one for the key.
    mutating func add(_ text: String, as key: Key) {
        switch key {
        case .attributes, .events: if let nested = NestedCell(text: text) { add(nested, as: key) }
        default: if texts[key] == nil, !text.allSatisfy(\.isWhitespace) { texts[key] = text }
        }
    }

    /// Adds the members of a span or a log record of OTLP.
    mutating func add(membersOf span: NestedCell) {
        for (name, value) in span.members {
            if let key = Self.keys[Self.plain(name)] { add(value, as: key) }
        }
    }

    private mutating func add(_ value: NestedCell, as key: Key) {
        switch key {
        case .attributes: add(attributes: value.unpacked, prefix: "")
        case .events:
            for event in value.children {
                if let attributes = event.member("attributes") { add(attributes: attributes, prefix: "") }
            }
        default: if let text = value.string { add(text, as: key) }
        }
    }

    /// Adds an object of attributes, flat or nested, or a list of keys and values.
    private mutating func add(attributes: NestedCell, prefix: String) {
        let listed = attributes.isList ? attributes.children : []
        let pairs = listed.compactMap { pair -> (key: String, value: NestedCell)? in
            let members = pair.members
            guard let key = members.first(where: { $0.key == "key" })?.value.string else { return nil }
            return members.first { $0.key == "value" }.map { (key, $0.value) }
        }
        for (suffix, value) in pairs + attributes.members {
            let name = prefix + Self.plain(suffix)
            // An `input` or `output` with a `value` is how nested attributes write `input.value`.
            if !attributes.isList, name != prefix, Self.prefixes.contains(name), value.isObject {
                add(attributes: value, prefix: name)
            }
            guard let key = Self.keys[name], key != .attributes, key != .events else { continue }
            let text = attributes.isList ? OTLPValue.text(of: value) : value.string
            // What the attributes say of the kind is more specific than a column such as `SpanKind`.
            if key == .kind, name.hasPrefix("openinference") { texts[key] = nil }
            if let text { add(text, as: key) }
        }
    }
}

extension NestedCell {
    /// Reads a list or an object, also one that was written as a JSON string.
    init?(text: String) {
        var text = text.trimmed
        if text.hasPrefix("\""), let inner = JSONTree(text)?.text { text = inner.trimmed }
        guard let cell = text.withUTF8({ NestedCell(UnsafeRawBufferPointer($0)) }) else { return nil }
        self = cell
    }

    /// The content of a string, or the JSON of another value. Nil for null.
    var string: String? { isNull ? nil : String(decoding: (try? cell()) ?? json, as: UTF8.self) }
}
