import LabelStudioXML
import QuorumCore

/// Converts a labeling configuration. Fields are named after the keys of the data, and questions after the controls.
struct LabelStudioForm {
    private static let fieldTypes: [String: FormField.Content] = [
        "text": .text, "header": .text, "hypertext": .text, "table": .text, "list": .text, "markdown": .markdown,
        "paragraphs": .chat, "chat": .chat, "audio": .audio, "audioplus": .audio, "image": .image,
    ]
    /// Tags that only arrange others, or that belong to a control.
    private static let layout: Set = [
        "view", "style", "collapse", "panel", "filter", "choice", "label", "shortcut", "relation", "bucket", "channel",
    ]

    let tags: [ConfigTag]
    var converted = ConvertedForm()
    /// The indices of the controls that are still to be converted.
    var pending: [Int] = []
    /// By the index of an object or control.
    private(set) var titles: [Int: String] = [:]
    private var named: [String: ConfigTag] = [:]

    init(xml: String) throws {
        do {
            tags = try ConfigTag.all(in: xml)
        } catch {
            throw DomainError.invalid("source", error.message)
        }
        let tags = tags
        // The markup inside these is a template, not a part of the form.
        let parts = tags.indices.filter { index in
            !Self.layout.contains(tags[index].type)
                && !tags.lineage(of: index).dropFirst().contains { ["repeater", "hypertext"].contains(tags[$0].type) }
        }
        try ConvertedForm.checkSize(parts: parts.reduce(0) { $0 + max(1, tags[$1].variables.count) })
        for index in parts { if let name = tags[index]["name"] { named[name] = tags[index] } }
        assignTitles(among: parts)
        let objects = parts.filter { Self.fieldTypes[tags[$0].type] != nil && tags[$0].caption == nil }
        // Only the main field's recording is cut, and heard by models.
        let main = objects.first { Self.fieldTypes[tags[$0].type] == .audio }
        for index in objects.filter({ $0 == main }) + objects.filter({ $0 != main }) { addFields(of: index) }
        pending = parts.filter { Self.fieldTypes[tags[$0].type] == nil }
        for index in pending where ["textarea", "choices"].contains(tags[index].type) {
            guard let key = tags[index].field else { continue }
            converted.addField(key, .text, isList: tags[index].type == "choices", title: nil)
        }
        while let control = pending.first { try addQuestion(of: control) }
        converted.markComments()
        converted.requireSoleQuestion()
    }

    /// The objects that a control is about.
    func objects(of control: ConfigTag) -> [ConfigTag] { control.list("toName").compactMap { named[$0] } }

    private mutating func addFields(of index: Int) {
        let tag = tags[index]
        let keys = tag.field.map { [$0] } ?? tag.variables
        guard let type = Self.fieldTypes[tag.type], let first = keys.first else {
            return converted.drop(tag["name"] ?? tag.type, because: "its value names no key of the data")
        }
        guard type.isFile || tag["valueType"] != "url" else {
            return converted.drop(first, because: "Quorum loads nothing from addresses")
        }
        for key in keys {
            converted.addField(
                key, type, isList: tag.type == "list" || tag["valueList"] != nil,
                title: key == first ? titles[index] : nil, turnKeys: tag.turnKeys)
        }
        if tag.field == nil { converted.note(first, "is shown without the text around it") }
        if ["hypertext", "table", "list"].contains(tag.type) { converted.note(first, "is shown as plain text") }
        if tag.type == "chat", tag["llm"] != nil || tag.isSet("editable") {
            converted.note(first, "is only shown; annotators cannot add or edit messages")
        }
    }

    /// A header is the title of the control that it is in, or else of the next part of its view. All other fixed texts
    /// become the guidelines.
    private mutating func assignTitles(among parts: [Int]) {
        let tags = tags
        var unused = parts.filter { tags[$0].caption != nil }
        var previous = -1
        for index in parts where tags[index].caption == nil {
            let lineage = tags.lineage(of: index)
            let inside = tags.descendants(of: index)
            let before = unused.filter { caption in
                let isHeading = tags[caption].type == "header" || (caption == index - 1 && tags[index]["toName"] != nil)
                return caption < index && isHeading && lineage.contains(tags[caption].parent ?? 0)
            }
            // A grid has a row of headers above a row of parts.
            let isInGrid = tags[index].parent.flatMap { tags[$0]["style"] }?.contains("grid") == true
            let above = isInGrid ? before.first(where: { tags[$0].parent == tags[index].parent }) : nil
            let own = unused.first { inside.contains($0) }
            if let caption = own ?? above ?? before.last(where: { $0 > previous }) {
                titles[index] = tags[caption].caption
                unused.removeAll { $0 == caption }
            }
            previous = index
        }
        converted.guidelines = unused.compactMap { tags[$0].caption }.filter { !$0.isEmpty }
    }
}

extension ConfigTag {
    /// The keys of a dialogue, unless they are Label Studio's defaults or OpenAI's, which every chat field reads.
    fileprivate var turnKeys: FormField.TurnKeys? {
        let keys = FormField.TurnKeys(role: self["nameKey"] ?? "author", content: self["textKey"] ?? "text")
        let isUsual = [["author", "text"], ["role", "content"]].contains([keys.role, keys.content])
        return type == "paragraphs" && !isUsual ? keys : nil
    }

    /// Its text, if that is the same for all tasks.
    var caption: String? {
        guard ["header", "text", "markdown"].contains(type), field == nil,
            variables.allSatisfy({ $0.first?.isNumber == true })
        else { return nil }
        let lines = (self["value"] ?? content).split(separator: "\n", omittingEmptySubsequences: false)
        return FieldRules.trimmed(lines.map { FieldRules.trimmed(String($0)) }.joined(separator: "\n"))
    }
}
