package import QuorumCore

/// An item of a `<List>`, or a choice that a task brings.
package struct LabelStudioItem {
    /// What results call it. A nested choice has the names of its parents first.
    let path: [String]
    /// What `ListItems` reads: its text, with its title if it has both.
    let content: JSONTree

    /// The items of a list, each followed by its children.
    package static func all(in list: JSONTree?, below parents: [String] = []) -> [LabelStudioItem] {
        (list?.decoded.elements ?? []).flatMap { item -> [LabelStudioItem] in
            let path =
                parents + [(["alias", "value", "id"].compactMap { item[$0] }.first { $0 != .null } ?? item).cell]
            let markup = item["html"]?.text.map { html in
                let words = html.replacing(/<[^<>]*>/, with: " ").split(whereSeparator: \.isWhitespace)
                return words.isEmpty ? html : words.joined(separator: " ")
            }
            let parts = [item["body"]?.name, markup ?? item["value"]?.name].compactMap { $0 }
            let title = item["title"]?.name.map(JSONTree.string)
            var members = ["text": JSONTree.string(parts.joined(separator: "\n\n"))]
            members["title"] = title
            let own = LabelStudioItem(path: path, content: parts.isEmpty ? title ?? item : .object(members))
            return [own] + all(in: item["children"], below: path)
        }
    }

    /// A task's data, with the items of the form's lists reduced to what Label Studio shows.
    package static func shown(_ data: [String: JSONTree], in form: Form) -> [String: JSONTree] {
        var data = data
        for field in form.fields where field.isList && field.type.isText && data[field.name]?.decoded.elements != nil {
            data[field.name] = .array(all(in: data[field.name]).map(\.content))
        }
        return data
    }
}
