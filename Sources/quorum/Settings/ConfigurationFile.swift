import ArgumentParser
import Foundation
import QuorumCore
import YAMLFiles

/// A YAML file that maps setting names to values.
///
///     data: /srv/quorum
///     workers: 4
///     private-webhooks: true
struct ConfigurationFile {
    /// An unparsed value and its line number.
    struct Entry {
        let text: String
        let line: Int
    }

    static let variable = "QUORUM_CONFIG"

    let path: String
    private let entries: [SettingName: Entry]

    /// - Throws: `ValidationError` for invalid YAML, an unknown setting, or a value that is not a scalar.
    init(_ path: String) throws {
        self.path = path
        let text: String
        do {
            text = try String(contentsOf: URL(fileURLWithPath: path), encoding: .utf8)
        } catch {
            throw ValidationError("\(path) cannot be read as a configuration file; choose another with --config.")
        }
        let root: YAMLNode
        do {
            root = try YAMLReader.node(of: text)
        } catch {
            let problem = error.problem?.text ?? "it is nested too deeply; write each setting as \"name: value\""
            throw ValidationError("\(path), line \(error.line): it is not YAML: \(problem).")
        }
        guard root.isNull || root.members != nil else {
            throw ValidationError("\(path) is not a mapping of settings; write each as \"name: value\" on a line.")
        }
        var entries: [SettingName: Entry] = [:]
        for (key, node) in root.members ?? [] {
            let (name, entry) = try Self.entry(key, node, in: path)
            entries[name] = entry
        }
        self.entries = entries
    }

    subscript(name: SettingName) -> Entry? { entries[name] }

    private static func entry(_ written: String, _ node: YAMLNode, in path: String) throws -> (SettingName, Entry) {
        let line = node.line
        guard let name = SettingName(rawValue: written) else {
            let known = SettingName.allCases.map(\.rawValue).sorted().joined(separator: ", ")
            throw ValidationError(
                "\(path), line \(line): there is no setting \"\(written)\"; valid settings: \(known).")
        }
        guard let text = node.text, !text.isEmpty else {
            throw ValidationError(
                "\(path), line \(line): \(written) needs a single value; set one, or remove the line.")
        }
        return (name, Entry(text: text, line: line))
    }
}
