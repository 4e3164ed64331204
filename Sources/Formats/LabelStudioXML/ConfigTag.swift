package import QuorumCore

/// An XML element of a labeling configuration.
///
/// In Label Studio's terms, an *object* such as `<Text value="$text"/>` shows a field of the task's data, and a
/// *control* such as `<Choices>` takes the answer about an object.
package struct ConfigTag {
    /// The tag's name in lowercase, since Label Studio ignores its case.
    package let type: String
    /// By name in lowercase.
    let attributes: [String: String]
    /// The index of the enclosing tag.
    package let parent: Int?
    /// The text directly inside it.
    package internal(set) var content = ""

    package subscript(_ attribute: String) -> String? {
        attributes[attribute.lowercased()].flatMap { $0.isEmpty ? nil : $0 }
    }

    package func isSet(_ attribute: String) -> Bool { self[attribute]?.lowercased() == "true" }

    /// The values of an attribute that separates them by commas.
    package func list(_ attribute: String) -> [String] {
        (self[attribute] ?? "").split(separator: ",").map { String($0.drop(while: \.isWhitespace)) }
    }

    package var isLabel: Bool { type == "choice" || type == "label" }

    /// The field of the data, if the tag's whole value is one.
    package var field: String? {
        guard let value = self["value"] ?? self["valueList"], value.hasPrefix("$"), value.count > 1 else { return nil }
        return value.contains(where: \.isWhitespace) ? nil : String(value.dropFirst())
    }

    /// The fields that the tag's value mentions, as in `Written by $author`.
    package var variables: [String] {
        let value = self["value"] ?? content
        return isLabel || !value.contains("$") ? [] : value.matches(of: /\$(\w+)/).map { String($0.1) }
    }
}

/// A labeling configuration that cannot be used.
package struct LabelConfigError: Error, Equatable {
    /// What is wrong and how to fix it.
    package let message: Message

    package init(_ message: Message) {
        self.message = message
    }
}
