internal import LabelStore
internal import QuorumCore

/// Notices when many different items all fall into one default group.
struct SingleGroupWatch {
    /// Fewer may well be the replies to one prompt.
    private static let minItems = 10

    private var groups: Set<String> = []
    private var items: Set<Int> = []

    mutating func add(_ batch: [ImportedItem]) {
        for item in batch where groups.count < 2 {
            guard let content = item.content else { continue }
            groups.insert(content.group)
            if items.count < Self.minItems { items.insert(content.identity.hashValue) }
        }
    }

    var note: Message? {
        guard items.count == Self.minItems, groups.count == 1, groups.first?.hasPrefix(ItemFields.groupPrefix) == true
        else { return nil }
        return "all rows have the same prompt, so they form one group and go into one split; if they are unrelated, "
            + "import them into a new project with a column \"group\", or with a field that differs as the first one"
    }
}
