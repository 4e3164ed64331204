package import QuorumCore
package import YAMLFiles

/// A value of a YAML file with its path, such as `columns.age.min`. Its errors name the file, the line and that path.
package struct YAMLField {
    package let node: YAMLNode
    package let path: String
    package let file: String
    /// The code of its errors.
    package let code: String

    package init(node: YAMLNode, path: String, file: String, code: String) {
        self.node = node
        self.path = path
        self.file = file
        self.code = code
    }

    /// 0 for a value that is not from a file.
    package var line: Int { node.line }

    /// Whether a key has no value.
    package var isNull: Bool { node.isNull }

    package func error(_ problem: Message) -> DatasetError {
        if case .option(let name) = node.origin { return DatasetError("usage", name, problem) }
        return DatasetError(
            code, file,
            [line > 0 ? "line \(line)" : "", "\(path)", problem].filter { !$0.text.isEmpty }.joined(by: ": "))
    }

    /// The error for a value that is not of the expected kind.
    package func expected(_ kind: Message) -> DatasetError {
        let found: Message =
            switch node.content {
            case .null: "nothing"
            case .scalar(let text): "'\(text.prefix(40))'"
            case .list(let elements): "a list of \(elements.count)"
            case .mapping(let members): members.isEmpty ? "an empty mapping" : "a mapping"
            }
        return error("expected \(kind), but found \(found)")
    }

    /// The error for a name that is not among `names`.
    ///
    /// - Parameter kind: What the name should be, such as "column".
    package func unknown(_ kind: Message, _ name: String, among names: [String]) -> DatasetError {
        let listed = names.prefix(20).joined(separator: ", ") + (names.count > 20 ? ", …" : "")
        let remedy: Message? = Suggestion.nearest(to: name, among: names).map { "did you mean '\($0)'?" }
        return error("unknown \(kind) '\(name)'; \(remedy ?? Message("use one of: \(listed)"))")
    }

    package func text() throws -> String {
        guard let text = node.text else { throw expected("a single value") }
        return text
    }

    /// One value, or a list of them.
    package func texts() throws -> [String] { try (elements ?? [self]).map { try $0.text() } }

    package func boolean() throws -> Bool {
        switch node.text?.lowercased() {
        case "true", "yes": true
        case "false", "no": false
        default: throw expected("true or false")
        }
    }

    package func number(in range: ClosedRange<Double>) throws -> Double {
        guard let number = node.number, range.contains(number) else {
            throw expected("a number from \(range.lowerBound.numeral) to \(range.upperBound.numeral)")
        }
        return number
    }

    package func positiveNumber() throws -> Double {
        guard let number = node.number, number > 0, number <= 1e300 else { throw expected("a number above 0") }
        return number
    }

    package func integer(in range: ClosedRange<Int>) throws -> Int {
        guard let integer = node.text.flatMap({ Int($0) }) ?? node.number.flatMap({ Int(exactly: $0) }),
            range.contains(integer)
        else { throw expected("a whole number from \(range.lowerBound) to \(range.upperBound)") }
        return integer
    }

    package func choice<Choice: RawRepresentable & CaseIterable>(_ kind: Message) throws -> Choice
    where Choice.RawValue == String {
        let name = try text()
        guard let choice = Choice(rawValue: name) else {
            throw unknown(kind, name, among: Choice.allCases.map(\.rawValue))
        }
        return choice
    }

    /// Nil unless this is a list.
    package var elements: [YAMLField]? {
        node.elements?.enumerated().map { YAMLField(node: $1, path: "\(path)[\($0)]", file: file, code: code) }
    }

    /// Nil unless this is a mapping. A key has the path and line of its value.
    package var members: [(key: YAMLField, value: YAMLField)]? {
        node.members?.map { key, value in
            let path = path.isEmpty ? key : "\(path).\(key)"
            return (
                YAMLField(
                    node: YAMLNode(content: .scalar(key), origin: value.origin), path: path, file: file, code: code),
                YAMLField(node: value, path: path, file: file, code: code)
            )
        }
    }
}
