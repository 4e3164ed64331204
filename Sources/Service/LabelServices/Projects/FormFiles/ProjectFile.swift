import Foundation
import QuorumCore

/// The settings in a file: a project or a bare form as JSON or YAML, or the form of another tool.
struct ProjectFile: Sendable {
    private static let defaultPolicy = "2/3"

    /// The members of a `ProjectDraft`.
    private(set) var settings: [String: JSONTree]
    /// A sentence for each thing that was left out or changed.
    private(set) var dropped: [Message] = []

    /// - Throws: `DomainError`.
    init(_ source: String) throws {
        let source = source.unicodeScalars.first == "\u{FEFF}" ? String(source.unicodeScalars.dropFirst()) : source
        let trimmed = FieldRules.trimmed(source)
        if trimmed.hasPrefix("<") {
            try self.init(converted: LabelStudioForm(xml: trimmed).converted)
            return
        }
        let tree = try JSONTree(trimmed) ?? JSONTree(yaml: source)
        if ArgillaForm.describes(tree) {
            try self.init(converted: ArgillaForm(tree).converted)
        } else {
            try self.init(own: tree)
        }
    }

    private init(own tree: JSONTree) throws {
        guard var members = tree.members else {
            throw DomainError.invalid(
                "source", "The file has no settings; give a project or a form as JSON, YAML or Label Studio's XML.")
        }
        let bare = members.filter { ["fields", "questions"].contains($0.key) }
        if members["form"] == nil, !bare.isEmpty {
            members = members.filter { bare[$0.key] == nil }
            members["form"] = .object(bare)
        }
        settings = members.filter { $0.value != .null }
    }

    private init(converted: ConvertedForm) throws {
        let encoder = JSONEncoder()
        encoder.keyEncodingStrategy = .convertToSnakeCase
        let form = try encoder.encode(FormJSON(converted.finished()))
        settings = [:]
        settings["form"] = JSONTree(String(decoding: form, as: UTF8.self))
        settings["policy"] = converted.policy.map(JSONTree.string)
        if !converted.guidelines.isEmpty {
            settings["guidelines"] = .string(converted.guidelines.joined(separator: "\n\n"))
        }
        dropped = converted.dropped
    }

    /// - Parameters:
    ///   - overrides: Settings that replace the file's.
    ///   - defaultName: For a file that has no name.
    func draft(overrides: [String: String] = [:], defaultName: String?) throws -> ProjectDraft {
        var members = settings.merging(overrides.mapValues(JSONTree.string)) { _, override in override }
        members["name"] = members["name"] ?? defaultName.map(JSONTree.string)
        members["policy"] = members["policy"] ?? .string(Self.defaultPolicy)
        let tree = try JSONTree.object(members).conforming(to: JSONSchema(of: ProjectDraft.self))
        return try APIDecoder.decodeStrictly(ProjectDraft.self, from: Data(tree.json.utf8))
    }
}
