/// Labels in a tree, whose names are paths such as `Fluency/Grammar`.
package enum LabelPath {
    /// The names of a label's levels, from the top.
    package static func components(of label: String) -> [String] {
        label.unicodeScalars.split(separator: "/", omittingEmptySubsequences: false).map { String($0) }
    }

    /// Whether every level has a name, without white space around it.
    package static func isWellFormed(_ label: String) -> Bool {
        components(of: label).allSatisfy { $0.first?.isWhitespace == false && $0.last?.isWhitespace == false }
    }

    /// A label's ancestors from the top, and then the label.
    package static func nodes(to label: String) -> [String] {
        let scalars = label.unicodeScalars
        return scalars.indices.filter { scalars[$0] == "/" }.map { String(scalars[..<$0]) } + [label]
    }

    /// The labels in their order, with each missing ancestor before its first descendant.
    ///
    /// - Parameter limit: It stops at the first label that takes the result beyond this count.
    package static func addingAncestors(to labels: [String], limit: Int = .max) -> [String] {
        var (known, all) = (Set(labels), [String]())
        for label in labels where all.count <= limit {
            all += nodes(to: label).filter { $0 == label || known.insert($0).inserted }
        }
        return all
    }

    /// The labels that are no ancestor of another.
    package static func deepest(of labels: Set<String>) -> Set<String> {
        labels.subtracting(labels.flatMap { nodes(to: $0).dropLast() })
    }
}
