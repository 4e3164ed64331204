internal import YAMLFiles

extension DatasetDescription {
    /// A longer list gets a line for each element.
    private static let maxInlineLength = 100

    /// The description as lines of a settings file.
    package var lines: [String] {
        var lines = fileLines(subset: nil)
        lines += Self.lines("skip", skipped.map(YAMLNode.inline))
        if isTogether { lines.append("together: true") }
        let subsets = entries.compactMap(\.subset).distinct
        if !subsets.isEmpty { lines.append("subsets:") }
        for name in subsets { lines += ["  \(YAMLNode.inline(name)):"] + fileLines(subset: name).map { "    " + $0 } }
        return lines
    }

    private func fileLines(subset: String?) -> [String] {
        let own = entries.filter { $0.subset == subset }
        func lines(_ key: String, split: String?) -> [String] {
            Self.lines(YAMLNode.inline(key), own.filter { $0.split == split }.map(\.yaml))
        }
        let usual = ["train", "validation", "test"]
        let others = own.compactMap(\.split).distinct.filter { !usual.contains($0) }
        return lines("data", split: nil) + usual.flatMap { lines($0, split: $0) } + (others.isEmpty ? [] : ["splits:"])
            + others.flatMap { lines($0, split: $0) }.map { "  " + $0 }
            + Self.lines("join", joins.filter { $0.subset == subset }.map(\.yaml))
    }

    private static func lines(_ key: String, _ values: [String]) -> [String] {
        guard values.count > 1 else { return values.map { "\(key): \($0)" } }
        let inline = "\(key): [\(values.joined(separator: ", "))]"
        return inline.count <= maxInlineLength ? [inline] : ["\(key):"] + values.map { "  - " + $0 }
    }
}

extension DatasetDescription.Entry {
    fileprivate var yaml: String {
        guard !rename.isEmpty || !joins.isEmpty else { return YAMLNode.inline(path) }
        let joined = joins.map(\.yaml).joined(separator: ", ")
        return mapping([
            ("path", YAMLNode.inline(path)), ("rename", mapping(of: rename)),
            ("join", joins.count > 1 ? "[\(joined)]" : joins.first?.yaml),
        ])
    }
}

extension DatasetDescription.Join {
    fileprivate var yaml: String {
        mapping([
            ("path", YAMLNode.inline(path)),
            ("by", keys.count > 1 ? YAMLNode.inline(keys) : keys.first.map(YAMLNode.inline)),
            ("rename", mapping(of: rename)),
        ])
    }
}

private func mapping(_ members: [(key: String, value: String?)]) -> String {
    "{" + members.compactMap { key, value in value.map { "\(key): \($0)" } }.joined(separator: ", ") + "}"
}

private func mapping(of names: [String: String]) -> String? {
    names.isEmpty ? nil : mapping(names.sorted(by: <).map { (YAMLNode.inline($0), YAMLNode.inline($1)) })
}
