internal import CExpat
package import QuorumCore

/// Receives SAX-style events from an `XMLReader`. Names have no namespace prefix.
package protocol XMLHandler: AnyObject {
    /// True to stop reading. Events from the current chunk may still arrive.
    var isDone: Bool { get }
    /// An error in the content. The reader throws it after the current chunk.
    var problem: Message? { get }

    func start(_ element: XMLElement)
    func end(_ name: XMLName)
    func text(_ bytes: UnsafeBufferPointer<UInt8>)
}

/// An element or attribute name without its namespace prefix. Valid only during the callback.
package struct XMLName {
    private let pointer: UnsafePointer<CChar>

    init(_ qualified: UnsafePointer<CChar>) {
        var local = qualified
        var index = 0
        while qualified[index] != 0 {
            if qualified[index] == CChar(UInt8.colon) { local = qualified + index + 1 }
            index += 1
        }
        pointer = local
    }

    package static func == (name: XMLName, text: StaticString) -> Bool {
        var index = 0
        while index < text.utf8CodeUnitCount, UInt8(bitPattern: name.pointer[index]) == text.utf8Start[index] {
            index += 1
        }
        return index == text.utf8CodeUnitCount && name.pointer[index] == 0
    }
}

/// A start tag. Valid only during the callback.
package struct XMLElement {
    package let name: XMLName
    fileprivate let attributes: UnsafeMutablePointer<UnsafePointer<CChar>?>

    /// The value of an attribute, named without a prefix.
    subscript(attribute: StaticString) -> UnsafePointer<CChar>? {
        var index = 0
        while let name = attributes[index] {
            if XMLName(name) == attribute { return attributes[index + 1] }
            index += 2
        }
        return nil
    }

    package func text(_ attribute: StaticString) -> String? { self[attribute].map { String(cString: $0) } }
}

/// Streams XML through Expat.
package final class XMLReader {
    /// Guards against an unterminated tag, which Expat would buffer without limit.
    private static let maxBytesWithoutEvent = 64 << 20

    private let source: any ByteSource
    private let events: Events
    private let path: String
    private let part: String
    private let remedy: Message
    private let parser: XML_Parser
    private let buffer = UnsafeMutableRawBufferPointer.allocate(byteCount: 1 << 18, alignment: 16)
    private var bytesWithoutEvent = 0
    private var isAtEnd = false

    /// Reads a document that is already decoded, whatever encoding it declares.
    package convenience init(utf8: [UInt8], _ handler: any XMLHandler, path: String, remedy: Message) throws(TableError)
    {
        try self.init(MemorySource(utf8), handler, encoding: "UTF-8", path: path, part: "XML", remedy: remedy)
    }

    /// `path`, `part` (the file inside an archive) and `remedy` are only used in errors.
    init(
        _ source: any ByteSource, _ handler: any XMLHandler, encoding: String? = nil, path: String, part: String,
        remedy: Message = "save the workbook again"
    ) throws(TableError) {
        if let problem = quorum_expat_load() {
            throw TableError(
                .unreadable, path, "reading it needs Expat, which is not installed (\(String(cString: problem)))")
        }
        guard let parser = XML_ParserCreate(encoding) else { fatalError("out of memory") }
        (self.source, self.path, self.part, self.parser) = (source, path, part, parser)
        self.remedy = remedy
        events = Events(handler)
        XML_SetUserData(parser, Unmanaged.passUnretained(events).toOpaque())
        XML_SetElementHandler(
            parser,
            { context, name, attributes in
                Events.from(context) { $0.start(XMLElement(name: XMLName(name!), attributes: attributes!)) }
            }, { context, name in Events.from(context) { $0.end(XMLName(name!)) } })
        XML_SetCharacterDataHandler(parser) { context, bytes, count in
            Events.from(context) { handler in
                bytes!.withMemoryRebound(to: UInt8.self, capacity: Int(count)) {
                    handler.text(UnsafeBufferPointer(start: $0, count: Int(count)))
                }
            }
        }
    }

    deinit {
        XML_ParserFree(parser)
        buffer.deallocate()
    }

    /// Parses the next chunk and returns whether more may follow.
    func readSome() throws(TableError) -> Bool {
        guard !isAtEnd, !events.handler.isDone else { return false }
        let count = try source.read(into: buffer)
        isAtEnd = count == 0
        let status = XML_Parse(
            parser, buffer.baseAddress!.assumingMemoryBound(to: CChar.self), Int32(count), isAtEnd ? 1 : 0)
        if let problem = events.handler.problem { throw TableError(.malformed, path, "\(part): \(problem)") }
        guard status == XML_STATUS_OK else {
            if XML_GetErrorCode(parser) == XML_ERROR_NO_MEMORY { throw .outOfMemory(path) }
            let reason = XML_ErrorString(XML_GetErrorCode(parser)).map { String(cString: $0) } ?? "unknown failure"
            throw TableError(
                .malformed, path,
                "\(part), line \(XML_GetCurrentLineNumber(parser)): \(reason); \(remedy)")
        }
        bytesWithoutEvent = events.takeCount() > 0 ? 0 : bytesWithoutEvent + count
        guard bytesWithoutEvent <= Self.maxBytesWithoutEvent else {
            throw TableError(.malformed, path, "\(part): an XML tag is never closed; \(remedy)")
        }
        return !isAtEnd && !events.handler.isDone
    }

    package func readAll() throws(TableError) { while try readSome() {} }

    /// The user data for Expat's callbacks.
    private final class Events {
        let handler: any XMLHandler
        private var count = 0

        init(_ handler: any XMLHandler) {
            self.handler = handler
        }

        func takeCount() -> Int {
            defer { count = 0 }
            return count
        }

        static func from(_ context: UnsafeMutableRawPointer?, _ body: (any XMLHandler) -> Void) {
            let events = Unmanaged<Events>.fromOpaque(context!).takeUnretainedValue()
            events.count += 1
            body(events.handler)
        }
    }
}

private final class MemorySource: ByteSource {
    private var rest: ArraySlice<UInt8>

    init(_ bytes: [UInt8]) { rest = bytes[...] }

    func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
        let part = rest.prefix(buffer.count)
        buffer.copyBytes(from: part)
        rest = rest.dropFirst(part.count)
        return part.count
    }
}
