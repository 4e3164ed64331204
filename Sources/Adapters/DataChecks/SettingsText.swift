import DatasetReader
import Foundation
import YAMLFiles

/// The text of a settings file, whose keys can be set. Its comments stay as long as keys are only added.
struct SettingsText {
    private(set) var text: String
    private var root: YAMLNode

    init(_ lines: [String]) throws {
        text = lines.map { $0 + "\n" }.joined()
        root = try YAMLReader.node(of: text)
    }

    init(contentsOf path: String) throws {
        let node = try YAMLField(contentsOf: path, code: "bad_settings").node
        root = node.isNull ? .mapping([]) : node
        text = try String(validating: Data(contentsOf: URL(filePath: path)), as: UTF8.self) ?? root.yaml()
    }

    subscript(key: String) -> YAMLNode? { root[key] }

    /// - Parameters:
    ///   - lines: The new keys with their values.
    ///   - removed: The keys that go, unless `lines` has them.
    ///   - list: The key whose elements are added to those that it has.
    mutating func set(_ lines: [String], replacing removed: [String] = [], extending list: String? = nil) throws {
        let added = try SettingsText(lines)
        let members = added.root.members ?? []
        let isNew = (removed + members.map(\.key)).allSatisfy { root[$0] == nil }
        for key in removed where added[key] == nil { root[key] = nil }
        for (key, value) in members {
            if key == list {
                root[key] = .list((root[key]?.elements ?? []) + (value.elements ?? []))
            } else {
                root[key] = value
            }
        }
        // Lines cannot be added to JSON, or to a file that is indented as a whole.
        let extended = text + (text.isEmpty || text.utf8.last == 0x0A ? "" : "\n") + added.text
        let fits = isNew && (try? YAMLReader.node(of: extended))?.members?.count == root.members?.count
        text = fits ? extended : try root.yaml()
    }
}
