extension JSONOutline {
    /// Interprets the object's arrays as columns, one table or several tables. Nil if they are just fields of one
    /// record.
    var listsOrColumns: JSONLayout? {
        let lists = members.filter { $0.elements.map { $0.count > 0 } ?? false }
        let records = lists.filter { $0.elements?.kind == Self.object }
        let splits = records.isEmpty && Self.areSplits(lists) ? lists : []
        // Numeric arrays named after splits are usually metrics, such as the loss per epoch.
        if areColumns, records.count < members.count, splits.isEmpty || splits[0].elements?.kind == Self.number {
            return .columns(members)
        }
        if !splits.isEmpty { return .lists(splits, column: "split") }
        if records.count > 1 { return Self.tables(records) }
        if let only = records.first { return .records(only) }
        // An array keyed by a label lists examples, one per row. An array keyed by a file name lists the labels of one
        // row.
        let areGroups =
            lists.count > 1 && lists.count == members.count && Self.haveSameElementKind(lists) && !areKeysCodes
        return areGroups ? .lists(lists, column: "key") : nil
    }

    /// Arrays of records form one table if they share most keys. A test split may lack the label, for example.
    private static func tables(_ lists: [Member]) -> JSONLayout {
        let keys = lists.compactMap(\.elements?.keys)
        let all = keys.reduce(keys[0]) { $0.union($1) }
        let shared = keys.reduce(all) { $0.intersection($1) }
        let splits = Set(lists.compactMap { SplitWords.first(in: $0.name) })
        if splits.count > 1 || lists.count == 2 && lists.contains(where: { $0.name == "test" }), !shared.isEmpty {
            return .lists(lists, column: "split")
        }
        return shared.count * 4 >= all.count * 3 ? .lists(lists, column: "key") : .tables(lists)
    }

    /// Whether the arrays are all named after splits and have the same element type.
    private static func areSplits(_ lists: [Member]) -> Bool {
        let words = lists.map { SplitWords.first(in: $0.name) }
        return !words.contains(nil) && Set(words).count > 1 && haveSameElementKind(lists)
    }

    private static func haveSameElementKind(_ lists: [Member]) -> Bool {
        lists.allSatisfy { $0.elements?.kind != nil && $0.elements?.kind == lists[0].elements?.kind }
    }

    private var areColumns: Bool {
        guard let first = members.first?.content else { return false }
        return members.allSatisfy { Self.isColumn($0.content, like: first) }
    }

    private static func isColumn(_ content: Content, like first: Content) -> Bool {
        switch (content, first) {
        case (.array(let elements), .array(let others)): elements.count == others.count && elements.count > 0
        case (.object(let fields), .object(let others)):
            fields.count > 0 && fields.areNumbered && fields.keyHash == others.keyHash
        default: false
        }
    }
}
