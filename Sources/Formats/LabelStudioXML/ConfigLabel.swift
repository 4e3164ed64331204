/// A `<Choice>` or `<Label>` of a control. In a taxonomy, it has a path.
package struct ConfigLabel {
    package static let pathSeparator = " / "

    /// The path as annotators see it.
    package let values: [String]
    /// The path as results name it.
    package let aliases: [String]
    package let hint: String?
    package let isLeaf: Bool
}

extension [ConfigTag] {
    /// The indices of all tags inside this one.
    package func descendants(of index: Int) -> Range<Int> {
        self[(index + 1)...].prefix { ($0.parent ?? -1) >= index }.indices
    }

    /// The indices of this tag and of those around it, from the inside out.
    package func lineage(of index: Int) -> [Int] { [Int](sequence(first: index) { self[$0].parent }) }

    private static func words(inMarkup html: String) -> String {
        html.replacing(/<[^<>]*>/, with: " ").split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    package func labels(of control: Int) -> [ConfigLabel] {
        let labels = descendants(of: control).filter { self[$0].isLabel && self[$0]["value"] != nil }
        let parents = Set(labels.compactMap { self[$0].parent })
        return labels.map { index in
            let path = lineage(of: index).filter { $0 > control && self[$0].isLabel }.reversed().map { self[$0] }
            return ConfigLabel(
                values: path.compactMap { $0["value"] }, aliases: path.compactMap { $0["alias"] ?? $0["value"] },
                hint: self[index]["hint"] ?? self[index]["html"].map(Self.words), isLeaf: !parents.contains(index))
        }
    }
}
