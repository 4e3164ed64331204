internal import DatasetReader
internal import QuorumCore
internal import YAMLFiles

extension SettingsFile {
    /// The keys that are about the whole run, and that no subset can override.
    private static let globalKeys = [
        "version", "subsets", "subset", "together", "skip", "config", "fail_on", "compare",
    ]
    /// A subset that names one key of such a set takes none of the others from the top of the file.
    private static let alternativeKeys = [["label", "target"], ["text", "input"]]
    /// The entries of these keys are added to those at the top of the file.
    private static let cumulativeKeys = ["rules", "accept", "columns", "thresholds"]

    /// Returns the settings of one subset: those at the top of the file, and then each block that matches its name.
    ///
    /// - Parameter name: Empty for a dataset without subsets, and for the subsets together.
    package func settings(ofSubset name: String) throws -> SettingsFile {
        let matching = name.isEmpty ? [] : blocks.filter { SubsetPattern.matches($0.key, name) }
        var settings = matching.isEmpty ? self : try applying(matching.map(\.value))
        settings.keepAcceptances(ofSubset: name)
        return settings
    }

    /// Reports the mistakes in the blocks under `subsets` before any data is read.
    func checkOverrides() throws {
        let field = root.members?.first { $0.key.node.text == "subsets" }?.value
        for (_, block) in field?.members ?? [] {
            for (key, _) in block.members ?? [] where Self.globalKeys.contains(try key.text()) {
                throw key.error("this applies to all subsets; move it to the top of the file")
            }
            _ = try applying([block.node])
        }
    }

    private var blocks: [YAMLNode.Member] { root.node["subsets"]?.members ?? [] }

    private func applying(_ blocks: [YAMLNode]) throws -> SettingsFile {
        var node = root.node
        for key in DatasetDescription.fileKeys + ["subsets", "skip"] { node[key] = nil }
        for (key, value) in blocks.flatMap({ $0.members ?? [] }) where !DatasetDescription.fileKeys.contains(key) {
            let block = blocks.last { $0[key] != nil }!
            for other in Self.alternativeKeys.first(where: { $0.contains(key) }) ?? [] where block[other] == nil {
                node[other] = nil
            }
            node[key] = Self.cumulativeKeys.contains(key) ? Self.adding(value, to: node[key]) : value
        }
        var settings = try SettingsFile(
            YAMLField(node: node, path: "", file: root.file, code: root.code), locate: locate)
        settings.description = description
        return settings
    }

    private static func adding(_ value: YAMLNode, to earlier: YAMLNode?) -> YAMLNode {
        guard var merged = earlier, !value.isNull else { return earlier ?? value }
        if let own = merged.elements, let added = value.elements {
            merged.content = .list(own + added)
        } else if merged.members != nil, let members = value.members {
            for (key, member) in members { merged[key] = member }
        } else {
            return value
        }
        return merged
    }
}
