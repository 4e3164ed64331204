/// A value in a YAML file as it is written. Scalars stay text, so that values such as `no` and `007` keep their form.
package struct YAMLNode: Sendable {
    package typealias Member = (key: String, value: YAMLNode)

    package enum Content: Sendable {
        case null
        case scalar(String)
        case list([YAMLNode])
        case mapping([Member])
    }

    /// Where a value was written, for error messages.
    package enum Origin: Sendable {
        case inferred
        case line(Int)
        case option(String)
    }

    /// How a value is to be written, where the writer must not choose.
    enum Style: Sendable {
        case automatic
        /// A scalar in double quotes.
        case quoted
        /// A list within one line.
        case flow
    }

    package var content: Content
    package var origin: Origin
    private(set) var style = Style.automatic

    package init(content: Content, origin: Origin = .inferred) {
        self.content = content
        self.origin = origin
    }

    package static func scalar(_ text: String) -> YAMLNode { YAMLNode(content: .scalar(text)) }
    package static func list(_ elements: [YAMLNode]) -> YAMLNode { YAMLNode(content: .list(elements)) }
    package static func mapping(_ members: [Member]) -> YAMLNode { YAMLNode(content: .mapping(members)) }
    package static func number(_ value: Double) -> YAMLNode { .scalar(value.numeral) }
    package static func integer(_ value: some BinaryInteger) -> YAMLNode { .scalar(String(value)) }
    package static func bool(_ value: Bool) -> YAMLNode { .scalar(String(value)) }

    /// A scalar that every reader takes for a text, even `no` or `1:30`. Use it for users' text.
    package static func quoted(_ text: String) -> YAMLNode {
        var node = scalar(text)
        node.style = .quoted
        return node
    }

    /// A list that is written within one line.
    package static func flowList(_ elements: [YAMLNode]) -> YAMLNode {
        var node = list(elements)
        node.style = .flow
        return node
    }

    /// 0 for a value that is not from a file.
    package var line: Int { if case .line(let line) = origin { line } else { 0 } }

    package var isNull: Bool { if case .null = content { true } else { false } }

    package var text: String? {
        if case .scalar(let text) = content { text } else { nil }
    }

    /// The number that a scalar stands for, written as `1000`, `1_000` or `1e3`.
    package var number: Double? { text.flatMap { Double($0.filter { $0 != "_" }) }.flatMap { $0.isFinite ? $0 : nil } }

    package var elements: [YAMLNode]? {
        if case .list(let elements) = content { elements } else { nil }
    }

    package var members: [Member]? {
        if case .mapping(let members) = content { members } else { nil }
    }

    /// A member of a mapping. Setting one has no effect on other nodes.
    package subscript(key: String) -> YAMLNode? {
        get { members?.first { $0.key == key }?.value }
        set {
            guard var members else { return }
            let index = members.firstIndex { $0.key == key } ?? members.count
            if index < members.count { members.remove(at: index) }
            if let newValue { members.insert((key, newValue), at: index) }
            content = .mapping(members)
        }
    }

    /// Transforms the values of a mapping. Other nodes are returned unchanged.
    package func mapValues(_ transform: (String, YAMLNode) throws -> YAMLNode) rethrows -> YAMLNode {
        guard let members else { return self }
        return YAMLNode(
            content: .mapping(try members.map { ($0.key, try transform($0.key, $0.value)) }), origin: origin)
    }
}

extension Double {
    /// The shortest text that reads as this number, without `.0` after an integer.
    package var numeral: String { Int64(exactly: self).map { String($0) } ?? String(self) }
}
