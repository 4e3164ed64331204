internal import DatasetReader
internal import Foundation
internal import QuorumCore
internal import YAMLFiles

/// A schema as it is written, before validation. It is self-contained: vocabulary files are copied into it.
package struct SchemaDocument {
    static let errorCode = "bad_schema"

    var root: YAMLNode
    /// The file that the schema was read or inferred from.
    let path: String
    /// What the user should know about an inferred schema.
    package internal(set) var warnings: [String] = []

    /// Sets a value from the command line.
    ///
    /// - Parameter keys: The path of the setting, such as `["leaks", "near"]`.
    package mutating func set(_ keys: [String], to text: String, option: String) {
        func setting(_ keys: ArraySlice<String>, in node: YAMLNode?) -> YAMLNode {
            guard let key = keys.first else { return YAMLNode(content: .scalar(text), origin: .option(option)) }
            var node = node ?? YAMLNode(content: .mapping([]), origin: .option(option))
            node[key] = setting(keys.dropFirst(), in: node[key])
            return node
        }
        root = setting(keys[...], in: root)
    }

    /// Sets the number of rows from the command line.
    ///
    /// - Parameter text: The splits, as in `train=900,test=100`, or a total to divide in the schema's proportions.
    package mutating func setRows(_ text: String, option: String) throws {
        func node(_ content: YAMLNode.Content) -> YAMLNode { YAMLNode(content: content, origin: .option(option)) }
        func field(_ node: YAMLNode) -> YAMLField {
            YAMLField(node: node, path: "rows", file: path, code: Self.errorCode)
        }
        if text.contains("=") {
            let splits: [YAMLNode.Member] = text.split(separator: ",").map { item in
                let name = item.prefix { $0 != "=" }
                let count = item.dropFirst(name.count + 1).trimmingCharacters(in: .whitespaces)
                return (name.trimmingCharacters(in: .whitespaces), node(.scalar(count)))
            }
            root["rows"] = node(.mapping(splits))
        } else if let rows = root["rows"], rows.members != nil {
            let splits = try Schema.sizes(field(rows))
            var rowsLeft = try field(node(.scalar(text))).integer(in: splits.count...Schema.maxRows)
            var weightLeft = splits.reduce(0.0) { $0 + Double($1.rows) }
            var members: [YAMLNode.Member] = []
            for (index, split) in splits.enumerated() {
                let share = Int((Double(rowsLeft) * (Double(split.rows) / weightLeft)).rounded())
                let count = min(max(1, share), rowsLeft - (splits.count - index - 1))
                members.append((split.name, node(.scalar(String(count)))))
                rowsLeft -= count
                weightLeft -= Double(split.rows)
            }
            root["rows"] = node(.mapping(members))
        } else {
            root["rows"] = node(.scalar(text))
        }
    }

    /// Makes every text column use the words of a file.
    package mutating func setVocabulary(path: String, option: String) throws {
        guard root["columns"]?.members?.contains(where: { Self.isText($0.value) }) == true else {
            throw GeneratorError("usage", "\(option): there is no column of type text; leave the option out")
        }
        let vocabulary = try Self.vocabulary(at: path)
        try updateTextColumns { column in
            if column.members == nil { column = .mapping([("type", column)]) }
            column["vocabulary"] = vocabulary
            column["cases"] = column["cases"]?.mapValues { _, settings in
                var settings = settings
                settings["vocabulary"] = nil
                return settings
            }
        }
    }

    package func yaml() throws -> String { try root.yaml() }

    private static func isText(_ column: YAMLNode) -> Bool { (column["type"] ?? column).text == "text" }

    private mutating func updateTextColumns(_ update: (inout YAMLNode) throws -> Void) throws {
        root["columns"] = try root["columns"]?.mapValues { _, column in
            var column = column
            if Self.isText(column) { try update(&column) }
            return column
        }
    }

    /// Reads one word per line. If every line ends in a number, those are the words' weights.
    private static func vocabulary(at path: String) throws -> YAMLNode {
        let lines = TextFile.lines(of: try text(at: path)).map { $0.split(whereSeparator: \.isWhitespace) }
            .filter { !$0.isEmpty }
        guard !lines.isEmpty else {
            throw GeneratorError("empty", "\(path): there are no words in it; write one per line", path: path)
        }
        guard lines.allSatisfy({ $0.count == 2 && Double($0[1]) != nil }) else {
            var seen: Set<Substring> = []
            return .list(lines.joined().filter { seen.insert($0).inserted }.map { YAMLNode.scalar(String($0)) })
        }
        let counts = Dictionary(lines.map { ($0[0], Double($0[1]) ?? 0) }, uniquingKeysWith: +)
        return .mapping(counts.sorted { $0.key < $1.key }.map { (String($0.key), YAMLNode.number($0.value)) })
    }

    private static func text(at path: String) throws -> String {
        let text = try TextFile.text(path)
        return text.hasPrefix("\u{FEFF}") ? String(text.dropFirst()) : text
    }
}

extension SchemaDocument {
    /// Reads a YAML or JSON file, and the vocabulary files that it names.
    package init(contentsOf path: String) throws {
        self.init(root: try YAMLField(contentsOf: path, code: Self.errorCode).node, path: path)
        guard root.members != nil else {
            throw GeneratorError(
                Self.errorCode,
                "\(path): this is not a schema, which has 'rows' and 'columns'; to imitate a table, use "
                    + "\(option: .like)",
                path: path)
        }
        let folder = path.lastIndex(of: "/").map { String(path[...$0]) } ?? ""
        func withVocabulary(_ settings: YAMLNode) throws -> YAMLNode {
            guard let node = settings["vocabulary"], node.number == nil, let file = node.text else { return settings }
            var settings = settings
            settings["vocabulary"] = try Self.vocabulary(at: file.hasPrefix("/") ? file : folder + file)
            return settings
        }
        try updateTextColumns { column in
            column = try withVocabulary(column)
            column["cases"] = try column["cases"]?.mapValues { try withVocabulary($1) }
        }
    }
}
